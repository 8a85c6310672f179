import { Component, type ReactNode } from 'react';
import { t } from '../i18n';

interface Props {
  children: ReactNode;
  /** The element of the row, if its parent allows no other. */
  as?: 'li' | 'tr';
}

interface State {
  failed: boolean;
  children: ReactNode;
}

const ALL_COLUMNS = 100;

/**
 * Shows a notice in place of a row that fails to render, so that the rest of the page keeps working. It tries again
 * whenever its parent renders. React writes the error to the browser's console.
 */
export class RowBoundary extends Component<Props, State> {
  override state = { failed: false, children: this.props.children };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  static getDerivedStateFromProps({ children }: Props, state: State) {
    return children === state.children ? null : { failed: false, children };
  }

  override render() {
    if (!this.state.failed) return this.props.children;
    const notice = <p className="meta row-failed">{t('rowFailed')}</p>;
    if (!this.props.as) return notice;
    if (this.props.as === 'li') return <li>{notice}</li>;
    return (
      <tr>
        <td colSpan={ALL_COLUMNS}>{notice}</td>
      </tr>
    );
  }
}
