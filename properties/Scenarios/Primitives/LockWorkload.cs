using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Primitives;

/// <summary>Several tasks compete for a lock: waiting indefinitely, until cancelled, or with a timeout.</summary>
internal sealed class LockWorkload(World world, Machine machine, IPlatform platform)
    : PrimitiveWorkload(world, machine, platform, "lock")
{
    internal const string LateProbe = "primitives.lock.late";
    private readonly LinkedList<PredictedEnd> _waiting = new();
    private AsyncLock _lock = new();
    private bool _held;

    public override async Task RunAsync()
    {
        _lock = new AsyncLock();
        _waiting.Clear();
        _held = false;
        await UseAsync(2 + Draw(4), _ => UseLockAsync());
        Check(!_held && _waiting.Count == 0, "the lock must be free once every user has released it");
    }

    private async Task UseLockAsync()
    {
        for (int left = 1 + Draw(5); left > 0; left--)
        {
            await PauseAsync();
            if (await (Draw(3) switch { 0 => EnterAsync(), 1 => EnterOrCancelAsync(), _ => TryEnterAsync() }) is { } holder)
            {
                await PauseAsync();
                Release(holder);

                // Another task may hold the lock by now, and a second disposal must not release it.
                if (Percent(30))
                {
                    await PauseAsync();
                    holder.Dispose();
                }
            }
        }
    }

    private async Task<AsyncLock.Holder?> EnterAsync()
    {
        PredictedEnd turn = Ask(cancelled: false);
        AsyncLock.Holder? holder = null;
        await JudgeAsync("EnterAsync", turn, async token => (holder = await _lock.EnterAsync(token)) is not null, CancellationToken.None);
        return holder;
    }

    private async Task<AsyncLock.Holder?> EnterOrCancelAsync()
    {
        using var source = new CancellationTokenSource();
        bool before = Percent(10);
        if (before)
        {
            source.Cancel();
        }

        PredictedEnd turn = Ask(cancelled: before);
        AsyncLock.Holder? holder = null;
        Task entering = JudgeAsync("EnterAsync", turn, async token => (holder = await _lock.EnterAsync(token)) is not null, source.Token);
        await PauseAsync();
        if (_waiting.Remove(turn))
        {
            turn.Decide(CallEnd.Cancelled, Now);
        }

        source.Cancel();
        await entering;
        return holder;
    }

    private async Task<AsyncLock.Holder?> TryEnterAsync()
    {
        TimeSpan timeout = DrawLimit();
        TimeSpan until = Now + timeout;
        PredictedEnd turn = Ask(cancelled: false);
        AsyncLock.Holder? holder = await _lock.TryEnterAsync(Platform.Clock, timeout);
        if (_waiting.Remove(turn))
        {
            Reached(LateProbe);
            turn.Decide(CallEnd.Refused, until);
        }

        Check(
            (holder is not null) == (turn.End == CallEnd.Done),
            $"TryEnterAsync {(holder is null ? "does not get" : "gets")} the lock, but the model expects {turn.End}");
        Check(turn.At == Now, $"TryEnterAsync is {(Now - turn.At).TotalMilliseconds} ms late");
        await PauseAsync();
        return holder;
    }

    private PredictedEnd Ask(bool cancelled)
    {
        var turn = new PredictedEnd();
        if (cancelled)
        {
            turn.Decide(CallEnd.Cancelled, Now);
        }
        else if (_held)
        {
            _waiting.AddLast(turn);
        }
        else
        {
            _held = true;
            turn.Decide(CallEnd.Done, Now);
        }

        return turn;
    }

    private void Release(AsyncLock.Holder holder)
    {
        if (_waiting.First is { } next)
        {
            _waiting.RemoveFirst();
            next.Value.Decide(CallEnd.Done, Now);
        }
        else
        {
            _held = false;
        }

        holder.Dispose();
    }
}
