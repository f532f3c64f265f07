import { colors } from '@/ui/tokens';

/** Serialises the graph as a standalone SVG file with the light theme's colours, because other programs do not know the CSS variables. */
export function toStandaloneSvg(drawing: SVGSVGElement): string {
  return new XMLSerializer()
    .serializeToString(drawing)
    .replace(/var\(--hf-(\w+)\)/g, (_, name: string) => colors[name as keyof typeof colors]?.light ?? '#000000')
    .replace(/ (?:class|href|tabindex|role|aria-[a-z]+)="[^"]*"/g, '');
}
