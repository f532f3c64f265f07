import { Tooltip } from '@mantine/core';
import { IconCamera, IconCameraOff } from '@tabler/icons-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { IconButton } from '@/ui/buttons';
import classes from './Camera.module.css';

const scanIntervalMs = 200;
/** A label stays in view for a while, so repeated reads within this time count once. */
const duplicateWindowMs = 3000;

/** A button that scans labels with the camera. Renders nothing if the browser has no camera API. */
export function Camera({ onCode }: { onCode: (code: string) => void }) {
  const t = useText();
  const [on, setOn] = useState(false);
  if (!('mediaDevices' in navigator)) return null;
  const label = on ? t.stock.stopCamera : t.stock.camera;
  const ToggleIcon = on ? IconCameraOff : IconCamera;
  return (
    <>
      <Tooltip label={label}>
        <IconButton
          size={44}
          withBorder
          aria-label={label}
          onClick={() => {
            setOn(!on);
          }}
        >
          <ToggleIcon size={20} stroke={1.5} />
        </IconButton>
      </Tooltip>
      {on && (
        <CameraScanner
          onCode={onCode}
          onFailed={() => {
            setOn(false);
            toast({ tone: 'bad', message: t.stock.cameraFailed });
          }}
        />
      )}
    </>
  );
}

interface CameraScannerProps {
  onCode: (code: string) => void;
  onFailed: () => void;
}

/**
 * Shows the rear camera's picture and reports each label that it reads, once while the label stays in view. Unmounting releases the camera.
 */
export function CameraScanner({ onCode, onFailed }: CameraScannerProps) {
  const t = useText();
  const video = useRef<HTMLVideoElement>(null);
  const lastSeenAt = useRef(new Map<string, number>());
  const read = useEffectEvent((code: string) => {
    const now = Date.now();
    const isDuplicate = now - (lastSeenAt.current.get(code) ?? 0) < duplicateWindowMs;
    lastSeenAt.current.set(code, now);
    if (!isDuplicate) onCode(code);
  });
  const failed = useEffectEvent(onFailed);
  useEffect(() => {
    let stream: MediaStream | undefined;
    let ended = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const canvas = document.createElement('canvas');
    const scanFrame = async () => {
      const { readCodes } = await import('./labelReader');
      const videoElement = video.current;
      if (ended || videoElement === null) return;
      if (videoElement.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA)
        for (const code of await readCodes(videoElement, canvas)) read(code);
      timer = setTimeout(() => {
        scanFrame().catch(failed);
      }, scanIntervalMs);
    };
    const startCamera = async () => {
      stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } });
      const videoElement = video.current;
      if (ended || videoElement === null) {
        stream.getTracks().forEach((track) => {
          track.stop();
        });
        return;
      }
      videoElement.srcObject = stream;
      await videoElement.play();
      await scanFrame();
    };
    startCamera().catch(() => {
      if (!ended) failed();
    });
    return () => {
      ended = true;
      clearTimeout(timer);
      stream?.getTracks().forEach((track) => {
        track.stop();
      });
    };
  }, []);
  return <video ref={video} className={classes.camera} muted playsInline aria-label={t.stock.camera} />;
}
