import { colors } from '@/ui/tokens';

/** A drawing as a file, in the colours of paper: other programs know nothing of the interface's. */
export function onPaper(drawing: SVGSVGElement): string {
  return new XMLSerializer()
    .serializeToString(drawing)
    .replace(/var\(--hf-(\w+)\)/g, (_, name: string) => colors[name as keyof typeof colors]?.light ?? '#000000')
    .replace(/ (?:class|href|tabindex|role|aria-[a-z]+)="[^"]*"/g, '');
}
