import { Loans } from '@/entities/handover/Loans';
import { ArticlesToReview } from './ArticlesToReview';
import { ContinuityTasks } from './ContinuityTasks';
import { ContractReminders } from './ContractReminders';
import { DueChangeReviews } from './DueChangeReviews';
import { DueItems } from './DueItems';
import { WatchedTickets } from './WatchedTickets';

/** The least urgent sections of My work: what the user watches, and what is due for a review, a renewal or a return. */
export function Reminders() {
  return (
    <>
      <WatchedTickets />
      <DueChangeReviews />
      <DueItems />
      <ContinuityTasks />
      <Loans due />
      <ContractReminders />
      <ArticlesToReview />
    </>
  );
}
