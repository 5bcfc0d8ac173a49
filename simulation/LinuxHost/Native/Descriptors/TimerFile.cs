using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>A timerfd. After it has expired, further periods are counted by the next read, so an unread timer costs no events.</summary>
internal sealed class TimerFile(NativeProgram program, bool isWallClock) : EventFile(program)
{
    private ITimer? _timer;
    private long _due = NativeProgram.Never;
    private bool _hasExpired;

    /// <summary>The period in nanoseconds, or 0.</summary>
    public long Interval { get; private set; }

    /// <summary>The nanoseconds until the next expiry, or 0 if there is none.</summary>
    public long Remaining => _due == NativeProgram.Never ? 0
        : _due > Program.Now ? _due - Program.Now
        : Interval == 0 ? 0 : Interval - ((Program.Now - _due) % Interval);

    /// <summary>A value of 0 stops the timer.</summary>
    public void Set(long value, long interval, bool isAbsolute)
    {
        Interval = interval;
        Start(value == 0 ? NativeProgram.Never : Program.Now + value - (!isAbsolute ? 0 : isWallClock ? Program.WallTime : Program.Now));
    }

    public override PollEvents Poll(NativeThread thread) => _hasExpired ? PollEvents.In : 0;

    public override long Read(NativeThread thread, Buffers target)
    {
        if (target.Length < sizeof(long) || !_hasExpired)
        {
            return target.Length < sizeof(long) ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        long count = Interval == 0 ? 1 : 1 + (Math.Max(0, Program.Now - _due) / Interval);
        target.Scatter(BitConverter.GetBytes(count));
        Start(Interval == 0 ? NativeProgram.Never : _due + (count * Interval));
        return sizeof(long);
    }

    public override ValueTask<int> CloseAsync()
    {
        Start(NativeProgram.Never);
        return default;
    }

    private void Start(long due)
    {
        _timer?.Dispose();
        (_timer, _due, _hasExpired) = (null, due, false);
        if (due <= Program.Now)
        {
            Expire();
        }
        else if (due != NativeProgram.Never)
        {
            _timer = Program.StartTimer(due - Program.Now, Expire);
        }
    }

    private void Expire()
    {
        _hasExpired = true;
        Raise(SocketEvents.Read);
    }
}
