using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>Records what the threads do around the interruptions of a described run, and explains each in one line.</summary>
/// <param name="now">See <see cref="ThreadTimeline"/>.</param>
internal sealed class InterruptionLog(Func<(long Events, TimeSpan At, long Step)>? now = null)
{
    private const int LinesMax = 6;
    private const int RecentMax = 4;
    private const int OverlapsMax = 10_000;
    private const int StacksMax = 500;
    private const int StartsMax = 2_000;

    private readonly List<Episode> _episodes = [];
    private readonly Dictionary<Strand, Queue<SourceAccess>> _recent = [];
    private readonly Dictionary<Strand, string> _origins = [];
    private readonly HashSet<(string, string)> _races = [];
    private SourceAccess? _latest;
    private int _unlisted;
    private int _stacks;
    private int _calls;
    private int _starts;

    public ThreadTimeline Timeline { get; } = new(now ?? (static () => default));

    public PendingWork Pending => field ??= new(Timeline);

    public void OnFork(Strand parent, Strand child)
    {
        if (_starts++ < StartsMax && SourceAccess.LineOfCaller() is { } line)
        {
            _origins[child] = line;
            _ = NameOf(parent);
            string name = NameOf(child);
            Pending.OnFork(child, Timeline.Add(parent, ThreadEventKind.Start, $"starts {name} at {line}", name, place: line));
        }
    }

    public void OnCall(Strand strand, string action, object? timer = null)
    {
        // Timers and waits have a limit of their own, which a loop over random values cannot use up.
        bool pauses = timer is not null || action == IThreadSchedule.Blocks;
        if ((pauses ? _starts++ >= StartsMax : _calls++ >= StacksMax) || SourceAccess.LineOfCaller() is not { } line)
        {
            return;
        }

        ThreadEvent call = Timeline.Add(strand, ThreadEventKind.Call, $"{action} at {line}", line, place: line);
        if (timer is not null)
        {
            Pending.OnTimer(timer, call);
        }
        else if (pauses)
        {
            Pending.OnBlock(strand, call);
        }
    }

    public void OnAccess(Strand strand, ThreadCall call, object? subject)
    {
        if ((_latest = Describe(strand, call, subject)) is not { } access)
        {
            return;
        }

        ThreadEventKind kind = access.Verb is "read" or "called" ? ThreadEventKind.Read : ThreadEventKind.Write;

        // The compiler links nested closures through fields of its own.
        bool isOfCompiler = access.Target.Contains("CS$<>", StringComparison.Ordinal);
        access.Event = isOfCompiler ? null : Timeline.Add(strand, kind, access.Action, access.Target, place: access.Line);
        foreach (Episode episode in _episodes)
        {
            if (episode.Strand == strand)
            {
                // Replaces the announcement of the access, which has neither an event nor an address.
                episode.Next = episode.Next is { Event: not null } made ? made : access;
            }
            else if (!episode.HasResumed && episode.Meanwhile.Count < OverlapsMax)
            {
                episode.Meanwhile.Add(access);
            }
        }

        Queue<SourceAccess> recent = _recent.GetValueOrDefault(strand) ?? (_recent[strand] = new Queue<SourceAccess>());
        recent.Enqueue(access);
        if (recent.Count > RecentMax)
        {
            recent.Dequeue();
        }
    }

    /// <summary>Sets the address of the latest access, if it has this label. A call on a collection has none.</summary>
    public void Locate(Strand strand, string? label, object address)
    {
        if (_latest?.Strand == strand && (label is null || label == _latest.ToString()))
        {
            _latest.Address ??= address;
        }
    }

    public void OnRace(string label, string other) => _races.UnionWith([(label, other), (other, label)]);

    public void OnInterrupt(Strand strand, TimeSpan stall, ThreadCall? call, object? subject)
    {
        // A stall decides the severity of the finding, so it is always listed.
        if (_episodes.Count >= LinesMax && stall == TimeSpan.Zero)
        {
            _unlisted++;
            return;
        }

        SourceAccess? next = call is { } access ? Describe(strand, access, subject) : null;
        SourceAccess[] before = [.. _recent.GetValueOrDefault(strand)?.Reverse() ?? []];
        string? line = next?.Line ?? SourceAccess.LineOfCaller();
        _episodes.Add(new Episode(strand, stall, line, before) { Next = next });
        string place = line is not null ? $"before {line}"
            : before is [] && _origins.TryGetValue(strand, out string? origin) ? $"before it begins the work that {origin} has started"
            : "in a library";
        (ThreadEventKind kind, string text) = stall > TimeSpan.Zero
            ? (ThreadEventKind.Stall, string.Create(CultureInfo.InvariantCulture, $"STALL {stall.TotalMilliseconds:0.###} ms"))
            : (ThreadEventKind.Switch, "SWITCH");
        Timeline.Add(strand, kind, $"{text}: {NameOf(strand)} pauses {place}", place: line);
    }

    public void OnResume(Strand strand)
    {
        if (_episodes.FindLast(episode => episode.Strand == strand) is { HasResumed: false } paused)
        {
            paused.HasResumed = true;
            Timeline.Add(strand, ThreadEventKind.Resume, "continues");
        }
    }

    public List<string> Explain()
    {
        // A switch without a conflict usually only prepares another one, and does not explain the failure alone.
        List<string> lines =
        [
            .. _episodes.OrderBy(episode => episode.Stall == TimeSpan.Zero && DescribeConflict(episode) is null)
                .SelectMany((episode, index) => Explain(episode, isFirst: index == 0)),
        ];
        return _unlisted == 0 ? lines : [.. lines, $"and {_unlisted} more thread switches"];
    }

    private IEnumerable<string> Explain(Episode episode, bool isFirst)
    {
        string? line = episode.Line ?? episode.Next?.Line;
        string? origin = _origins.GetValueOrDefault(episode.Strand);
        string? conflict = DescribeConflict(episode);
        if (episode.Stall > TimeSpan.Zero)
        {
            string thread = line is not null ? $"the thread that runs {line}"
                : origin is not null ? $"the work that {origin} starts"
                : "a timer or a thread of a library";
            double milliseconds = episode.Stall.TotalMilliseconds;
            yield return string.Create(CultureInfo.InvariantCulture, $"fails if {thread} is {milliseconds:0.###} ms late");
        }
        else if (conflict is null)
        {
            string late = line is not null ? $"{NameOf(episode.Strand)} pauses before {line}"
                : origin is not null ? $"the work that {origin} starts ({NameOf(episode.Strand)}) does not run"
                : $"{NameOf(episode.Strand)} pauses in a library";
            SourceAccess? last = episode.Meanwhile.LastOrDefault();
            Timeline.Emphasize(last?.Event);
            yield return $"{(isFirst ? "fails if" : "the failure also requires that")} {late} until "
                + (last is null ? "all other threads have ended or wait" : $"{NameOf(last.Strand)} has passed {last.Line}");
        }

        if (conflict is not null)
        {
            yield return conflict;
        }
    }

    private string? DescribeConflict(Episode episode)
    {
        SourceAccess? next = episode.Next;

        // The most telling conflict is a change by another thread, then a data race, and then an access to what this thread is about to use
        // again.
        (SourceAccess? own, SourceAccess? other) = episode.Before.Append(next).OfType<SourceAccess>()
            .SelectMany(one => episode.Meanwhile.Where(one.ConflictsWith).Select(rival => (Own: one, Other: rival)))
            .OrderBy(pair => (pair.Other.Verb is "read" or "called", !_races.Contains(($"{pair.Own}", $"{pair.Other}"))))
            .ThenBy(pair => pair.Own.Target != next?.Target)
            .FirstOrDefault();
        if (own is null || other is null)
        {
            return null;
        }

        Timeline.Emphasize(own.Event, other.Event, next?.Event);
        if (ReferenceEquals(own, next))
        {
            return $"{NameOf(other.Strand)} {other}, before {NameOf(own.Strand)} {own.Verb} it at {own.Line}";
        }

        string name = NameOf(own.Strand);
        return $"{name} {own}, then {NameOf(other.Strand)} {other.Verb} it at {other.Line}"
            + (next is null ? string.Empty
                : $", before {name} {next.Verb} {(next.SharesTargetWith(own) ? "it" : next.Target)} at {next.Line}");
    }

    private string NameOf(Strand strand) => Timeline.NameOf(strand);

    private SourceAccess? Describe(Strand strand, ThreadCall call, object? subject) => subject switch
    {
        string label => SourceAccess.Parse(strand, label),
        not null when LineOfCaller() is { } line => new SourceAccess(
            strand, call == ThreadCall.WriteCollection ? "changed" : "read", $"a `{subject.GetType().Name.Split('`')[0]}`", line),
        _ => null,
    };

    private string? LineOfCaller() => _stacks++ < StacksMax ? SourceAccess.LineOfCaller() : null;

    /// <summary>One interruption, with the last accesses of its thread, the latest first.</summary>
    private sealed record Episode(Strand Strand, TimeSpan Stall, string? Line, SourceAccess[] Before)
    {
        /// <summary>The accesses of other threads during the interruption.</summary>
        public List<SourceAccess> Meanwhile { get; } = [];

        public SourceAccess? Next { get; set; }

        public bool HasResumed { get; set; }
    }
}
