using SimGraph.Query;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Properties.Queries;

/// <summary>
/// The handler of one subscription. Checks that notices arrive in order, with no unreported gap, no duplicate, and none after the
/// subscription has ended.
/// </summary>
internal sealed class NoticeWatch(QueryMachine machine, Random random)
{
    private Subscription? _subscription;
    private bool _lingers = random.Next(10) == 0;

    /// <summary>The last index that a notice covered, as a change or as missed.</summary>
    public ulong Cursor { get; private set; }

    /// <summary>True while a handler call is in progress.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>True once the unsubscription has returned.</summary>
    public bool IsUnsubscribed { get; set; }

    /// <summary>The number of the notice at which the handler closes its own subscription; 0 for never.</summary>
    public int ClosesAt { get; init; }

    /// <summary>The number of the notice at which the handler throws; 0 for never.</summary>
    public int FailsAt { get; init; }

    public int Notices { get; private set; }

    public bool HasEndedItself => (ClosesAt > 0 && Notices >= ClosesAt) || (FailsAt > 0 && Notices >= FailsAt);

    public void Begin(Subscription subscription)
    {
        _subscription = subscription;
        Cursor = subscription.After;
    }

    public async Task HandleAsync(ChangeNotice notice, CancellationToken cancellation)
    {
        machine.Check(!IsUnsubscribed, "notified-after-unsubscribe", $"notice {notice} came after the unsubscription had returned");
        machine.Check(!HasEndedItself, "notified-after-close", $"notice {notice} came after the handler had ended its subscription");
        machine.Check(!IsRunning, "notified-twice-at-a-time", $"notice {notice} came while another was being handled");
        IsRunning = true;
        Notices++;
        Judge(notice);
        try
        {
            if (ClosesAt == Notices)
            {
                _subscription!.Close();
            }

            if (FailsAt == Notices)
            {
                throw new NotSupportedException("planned");
            }

            if (_lingers)
            {
                _lingers = false;
                await machine.LingerAsync(cancellation);
            }
            else if (random.Next(3) == 0)
            {
                await machine.Platform.Clock.DelayAsync(
                    QueryMachine.Below(random, TimeSpan.FromMilliseconds(300)),
                    random.Next(2) == 0 ? cancellation : Uninterrupted.Token);
            }
        }
        finally
        {
            IsRunning = false;
        }
    }

    private void Judge(ChangeNotice notice)
    {
        FeedHost feeds = machine.Feeds;
        machine.Check(notice.First > Cursor, "change-repeated", $"notice {notice} came after {Cursor}");
        machine.Check(notice.Last >= notice.First, "notice-order", $"notice {notice} ends before it begins");
        int between = feeds.CountPublished(Cursor + 1, notice.First - 1);
        machine.Check(between == 0, "change-lost", $"{between} changes between {Cursor} and {notice} were not reported");
        if (notice.IsMissed)
        {
            machine.Check(
                feeds.CountPublished(notice.First, notice.Last) > 0, "missed-nothing",
                $"notice {notice} refers to changes that do not exist");
            machine.World.Count("query.missed-notices");
        }
        else
        {
            machine.Check(
                ReferenceEquals(feeds.FindPublished(notice.First), notice.Command), "wrong-change",
                $"notice {notice} is not what was applied");
        }

        Cursor = notice.Last;
    }
}
