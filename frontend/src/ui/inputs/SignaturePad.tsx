import { type PointerEvent, type Ref, useEffect, useImperativeHandle, useRef } from 'react';
import classes from './SignaturePad.module.css';

/** What a signing dialog asks of the pad. */
export interface Pad {
  /** the signature as a PNG; undefined as long as nobody has drawn */
  picture: () => Promise<Blob | undefined>;
  clear: () => void;
}

interface Point {
  x: number;
  y: number;
}

/** Paper is white and ink is dark, whatever the screen's colours are. */
const [paper, ink] = ['#ffffff', '#101820'];
const penWidth = 2.4;
/** Sharp on paper: a signature is about 80 mm wide there. */
const pictureWidth = 1000;

function prepare(canvas: HTMLCanvasElement, width: number, height: number, scale: number): CanvasRenderingContext2D {
  canvas.width = Math.round(width * scale);
  canvas.height = Math.round(height * scale);
  const pen = canvas.getContext('2d');
  if (pen === null) throw new Error('no canvas');
  pen.scale(scale, scale);
  pen.fillStyle = paper;
  pen.fillRect(0, 0, width, height);
  pen.strokeStyle = ink;
  pen.fillStyle = ink;
  pen.lineWidth = penWidth;
  pen.lineCap = pen.lineJoin = 'round';
  return pen;
}

/** Draws a stroke through the middles between its points, which rounds its corners off. */
function draw(pen: CanvasRenderingContext2D, stroke: readonly Point[]): void {
  const [first] = stroke;
  if (first === undefined) return;
  pen.beginPath();
  pen.moveTo(first.x, first.y);
  stroke.forEach((point, i) => {
    const next = stroke[i + 1] ?? point;
    pen.quadraticCurveTo(point.x, point.y, (point.x + next.x) / 2, (point.y + next.y) / 2);
  });
  pen.stroke();
}

const blobOf = (canvas: HTMLCanvasElement): Promise<Blob> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob === null) reject(new Error('no picture'));
      else resolve(blob);
    }, 'image/png');
  });

/** A typed name in place of a signature, for whoever has no pointer. */
export function drawnName(name: string): Promise<Blob> {
  const canvas = document.createElement('canvas');
  const [width, height] = [500, 120];
  const pen = prepare(canvas, width, height, pictureWidth / width);
  pen.font = 'italic 44px "Segoe Script", "Snell Roundhand", cursive';
  pen.textBaseline = 'middle';
  pen.fillText(name, 12, height / 2, width - 24);
  return blobOf(canvas);
}

function sizeOf(canvas: HTMLCanvasElement): { width: number; height: number } {
  const { width, height } = canvas.getBoundingClientRect();
  return { width: Math.max(width, 1), height: Math.max(height, 1) };
}

function show(canvas: HTMLCanvasElement | null, strokes: readonly Point[][]): void {
  if (canvas === null) return;
  const { width, height } = sizeOf(canvas);
  const pen = prepare(canvas, width, height, window.devicePixelRatio);
  for (const stroke of strokes) draw(pen, stroke);
}

/** Where somebody signs with a finger, a pen or the mouse. Strokes are kept, so that the picture is sharp whatever the screen is. */
export function SignaturePad({ label, ref }: { label: string; ref: Ref<Pad> }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const strokes = useRef<Point[][]>([]);
  const redraw = () => {
    show(canvas.current, strokes.current);
  };
  useEffect(() => {
    const watch = new ResizeObserver(() => {
      show(canvas.current, strokes.current);
    });
    if (canvas.current !== null) watch.observe(canvas.current);
    return () => {
      watch.disconnect();
    };
  }, []);
  useImperativeHandle(ref, () => ({
    picture: async () => {
      if (canvas.current === null || strokes.current.length === 0) return undefined;
      const { width, height } = sizeOf(canvas.current);
      const sharp = document.createElement('canvas');
      const pen = prepare(sharp, width, height, pictureWidth / width);
      for (const stroke of strokes.current) draw(pen, stroke);
      return blobOf(sharp);
    },
    clear: () => {
      strokes.current = [];
      redraw();
    },
  }));
  const pointOf = (event: PointerEvent): Point => {
    const box = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };
  return (
    <div role="img" aria-label={label}>
      <canvas
        ref={canvas}
        className={classes.pad}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          strokes.current.push([pointOf(event)]);
          redraw();
        }}
        onPointerMove={(event) => {
          if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
          strokes.current.at(-1)?.push(pointOf(event));
          redraw();
        }}
      />
    </div>
  );
}
