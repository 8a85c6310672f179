import { useRef, useState } from 'react';
import { t } from './locales';
import { Row } from './Row';
import { useField } from './useField';

/** Width and height of the largest logo in pixels: twice the size at which the chat shows it. */
const SIZE = 72;

/** The field for the logo of an inbox. A picture is made small enough to be a part of the configuration. */
export function LogoField({ of: key }: { of: string }) {
  const b = useField(key, 'logo');
  const picker = useRef<HTMLInputElement>(null);
  const [fault, setFault] = useState('');
  const logo = String(b.value ?? '');
  const take = (file: File | undefined) => {
    if (file)
      void small(file).then(
        (address) => (b.set(address), setFault('')),
        () => setFault(t('notPicture')),
      );
  };
  return (
    <Row b={b}>
      <div className="row">
        {logo && <img src={logo} alt="" width={36} height={36} style={{ objectFit: 'contain' }} />}
        <input
          ref={picker}
          type="file"
          accept="image/*"
          hidden
          onChange={(e) => (take(e.target.files?.[0]), (e.target.value = ''))}
        />
        <button {...b.aria} type="button" className="btn sm" onClick={() => picker.current?.click()}>
          {t('chooseLogo')}
        </button>
        {logo && (
          <button type="button" className="btn sm" onClick={() => b.set('')}>
            {t('removeLogo')}
          </button>
        )}
      </div>
      {fault && (
        <p className="fault" role="alert">
          {fault}
        </p>
      )}
    </Row>
  );
}

/** Returns a picture as a data: address, at most as large as it is shown. */
async function small(file: File): Promise<string> {
  const picture = new Image();
  picture.src = URL.createObjectURL(file);
  try {
    await picture.decode();
  } finally {
    URL.revokeObjectURL(picture.src);
  }
  const scale = Math.min(1, SIZE / Math.max(picture.width, picture.height));
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.max(1, picture.width * scale),
    height: Math.max(1, picture.height * scale),
  });
  canvas.getContext('2d')!.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL('image/png');
}
