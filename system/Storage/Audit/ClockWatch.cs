// A briefly wrong wall clock must not make retention delete years of history. Rotation needs no such guard, because it loses nothing.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Time;

namespace SimGraph.Storage.Audit;

/// <summary>Detects jumps of the wall clock relative to the monotonic clock. Not thread-safe.</summary>
internal sealed class ClockWatch(TimeProvider clock, TimeSpan settleTime, ILogger logger)
{
    private static readonly TimeSpan Tolerance = TimeSpan.FromHours(1);
    private DateTimeOffset _wall = clock.GetUtcNow();
    private TimeSpan _monotonic = clock.Elapsed();
    private TimeSpan _trustedFrom = TimeSpan.MinValue;

    /// <summary>Returns the wall-clock time, or null while the clock is not trusted.</summary>
    public DateTimeOffset? GetTrustedTime()
    {
        DateTimeOffset wall = clock.GetUtcNow();
        TimeSpan monotonic = clock.Elapsed();
        TimeSpan jump = (wall - _wall) - (monotonic - _monotonic);
        (_wall, _monotonic) = (wall, monotonic);
        if (jump.Duration() > Tolerance)
        {
            _trustedFrom = monotonic + settleTime;
            AuditLogEvents.LogClockJumped(logger, jump, settleTime);
        }

        return monotonic >= _trustedFrom ? wall : null;
    }
}
