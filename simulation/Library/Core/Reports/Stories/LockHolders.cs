using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// Links a request that waits for a lock of a server to the requests of its holder. The server's lock table is unknown, so the remarks
/// state only what the messages prove.
/// </summary>
internal sealed partial class LockHolders(Traffic traffic)
{
    private const int WaitersMax = 64;
    private const int HoldersMax = 2;
    private const RegexOptions Keywords = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private static readonly TimeSpan WaitMin = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Recently = TimeSpan.FromSeconds(2);

    /// <summary>Sets the explanations of the waiting requests. Returns those that failed, and whose conflict lasts to the end.</summary>
    public List<StoryCall> Link() => [.. LinkNamedLocks().Concat(LinkTransactions()).OrderBy(static waiter => waiter.Event)];

    private static long EndOfWait(StoryCall waiter) => waiter.Answer?.Sent ?? Math.Min(waiter.End, waiter.ReceiverRestart);

    private static bool LocksRows(StoryCall statement) => statement.IsWrite || RowLock().IsMatch(statement.Asked);

    private static bool CanBlock(StoryCall held, StoryCall waiter) =>
        held.Answer?.Sent < EndOfWait(waiter) && !RequestData.ChangesNothing(held) && RequestData.SharedName(held, waiter) is not null
        && ((LocksRows(held) && LocksRows(waiter)) || TableLock().IsMatch(held.Asked) || TableLock().IsMatch(waiter.Asked));

    private static bool HasLockError(StoryCall waiter) => waiter.Answer is { IsError: true } error && LockError().IsMatch(error.Text);

    private bool WaitsUntil(StoryCall waiter, long number) => traffic.TimeOf(number) - waiter.Source.At >= WaitMin;

    private bool EndsRecently(StoryCall waiter) => traffic.TimeOf(long.MaxValue) - traffic.TimeOf(EndOfWait(waiter)) < Recently;

    /// <summary>Links advisory locks, and keys that are set only if they do not exist.</summary>
    private IEnumerable<StoryCall> LinkNamedLocks()
    {
        var holders = new Dictionary<(string Server, string Name), StoryCall>();
        foreach (StoryCall attempt in traffic.Exchanges.Where(static one => one.HasArrived && NamedLock().IsMatch(one.Asked))
            .OrderBy(EndOfWait))
        {
            (string, string) key = (attempt.Request.To, NamedLock().Match(attempt.Asked).Groups["name"].Value);
            bool isRefused = attempt.Answer?.Text is "nil" or "0" or "1 row: false" or "1 row: 'f'" || HasLockError(attempt);
            bool isGranted = !isRefused && attempt.Answer is { IsError: false };
            if ((isRefused || WaitsUntil(attempt, EndOfWait(attempt))) && holders.TryGetValue(key, out StoryCall? holder))
            {
                holder.LockRemark = $" (acquires {key.Item2})";
                attempt.Explanations = [holder];
            }

            if (isGranted)
            {
                holders[key] = attempt;
            }
            else if (attempt.Explanations.Count > 0 && EndsRecently(attempt))
            {
                yield return attempt;
            }
        }
    }

    private IEnumerable<StoryCall> LinkTransactions()
    {
        StoryCall[] statements = [.. traffic.Exchanges.Where(static one => one is { Request.IsSql: true, HasArrived: true })];
        Transaction[] transactions = [.. RequestHandlers.UnitsOf(statements).Where(static unit => unit[0].BeginsTransaction)
            .Select(unit => new Transaction(unit, EndOf(unit)))];
        foreach (StoryCall waiter in statements.Where(one => HasLockError(one) || WaitsUntil(one, EndOfWait(one))).TakeLast(WaitersMax))
        {
            foreach ((Transaction holder, StoryCall held) in HoldersOf(waiter, transactions))
            {
                bool staysOpen = holder.End == long.MaxValue;
                string state = staysOpen ? "is still open at the end" : $"stays open until {StoryText.Seconds(traffic.TimeOf(holder.End))}";
                held.LockRemark = $" (its transaction {state}, and holds its locks on {RequestData.SharedName(held, waiter)})";
                waiter.Explanations = [.. waiter.Explanations, held, holder.Statements[0]];
                if (waiter.HasFailed && (staysOpen || EndsRecently(waiter)))
                {
                    yield return waiter;
                }
            }
        }
    }

    // Of several transactions on one table, those that name the same values probably use the same row.
    private IEnumerable<(Transaction Holder, StoryCall Held)> HoldersOf(StoryCall waiter, Transaction[] transactions) => transactions
        .Where(open => open.Statements[0].Connection != waiter.Connection
            && (open.End > EndOfWait(waiter) || WaitsUntil(waiter, open.End)))
        .SelectMany(open => open.Statements.Where(held => CanBlock(held, waiter)).Select(held => (Holder: open, Held: held)))
        .GroupBy(pair => StoryText.NumbersOf(pair.Held.Asked).Intersect(StoryText.NumbersOf(waiter.Asked)).Count())
        .MaxBy(static group => group.Key)?.DistinctBy(static pair => pair.Holder).Take(HoldersMax) ?? [];

    /// <summary>A server releases the locks at a commit, a rollback or an error, and when it loses the session.</summary>
    private long EndOf(List<StoryCall> transaction)
    {
        StoryCall first = transaction[0];
        StoryCall? last = transaction.Find(static statement => statement.EndsTransaction || statement.Answer is { IsError: true });
        long sessionEnd = Math.Min(first.ReceiverRestart, traffic.CloseOf(first.Connection, first.Request.To));
        return Math.Min(sessionEnd, last?.Answer?.Sent ?? last?.Event ?? long.MaxValue);
    }

    [GeneratedRegex(@"\bFOR (NO KEY |KEY )?(UPDATE|SHARE)\b", Keywords)]
    private static partial Regex RowLock();

    [GeneratedRegex(@"(^|; ?)(LOCK|ALTER|DROP|TRUNCATE)\b", Keywords)]
    private static partial Regex TableLock();

    // The SQLSTATE codes of a lock timeout and of a deadlock.
    [GeneratedRegex(@"\b(55P03|40P01):")]
    private static partial Regex LockError();

    [GeneratedRegex(@"advisory_(?:xact_)?(?<name>lock\([^)]*\))|^SETNX (?<name>\S+)|^SET (?<name>\S+) .* NX\b", Keywords)]
    private static partial Regex NamedLock();

    private sealed record Transaction(List<StoryCall> Statements, long End);
}
