using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the faults of processes, clocks and disks. A fault and its end share one item.</summary>
/// <param name="events">The events up to the violation.</param>
/// <param name="traffic">Their requests.</param>
/// <param name="isHang">Whether the violation is a wait that never ends.</param>
internal sealed partial class MachineFaultItems(IReadOnlyList<TraceRecord> events, Traffic traffic, bool isHang)
{
    private const int Vanished = 6;
    private const int RecentMax = 4;
    private const int EffectDistanceMax = 8;

    /// <summary>How long after a request a process may still work on it in the background.</summary>
    private static readonly TimeSpan Recently = TimeSpan.FromSeconds(2);
    private readonly Dictionary<string, UnflushedFiles> _files = [];
    private readonly Dictionary<string, StoryItem> _outages = [];
    private readonly Dictionary<string, StoryItem> _pauses = [];
    private readonly Dictionary<string, long> _boots = [];
    private readonly List<StoryItem> _items = [];
    private readonly HashSet<long> _faults = [.. InjectedFaults.In(events).Select(static fault => fault.Number)];
    private readonly FileNames _fileNames = new(events.Select(PathOf).OfType<string>());
    private TraceRecord? _announcement;

    public List<StoryItem> Read()
    {
        // Writes matter only on a machine whose process or disk fails.
        foreach (TraceRecord happened in events.Where(static happened => IsOfDisk(happened)
            || happened.Kind is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested))
        {
            _files.TryAdd(happened.Machine, new UnflushedFiles(traffic, _fileNames));
        }

        foreach (TraceRecord happened in events)
        {
            _files.GetValueOrDefault(happened.Machine)?.Add(happened);
            if (happened.Kind == TraceKind.Boot)
            {
                _boots[happened.Machine] = happened.Number;
            }

            if (Describe(happened) is { } item)
            {
                _items.Add(item);
            }
        }

        return [.. _items, .. _files.Values.SelectMany(static files => files.Items)];
    }

    private static StoryItem Plain(TraceRecord happened, string text, double weight) => new(happened, $"{happened.Machine} {text}", weight);

    private static bool IsOfDisk(TraceRecord happened) =>
        happened is { Kind: TraceKind.Fault, Text: { } text } && text.StartsWith("disk.", StringComparison.Ordinal);

    private static string? PathOf(TraceRecord happened) => IsOfDisk(happened) ? happened.Text!.Split(' ', 2)[^1]
        : happened is { Kind: TraceKind.Write } or { Kind: TraceKind.File, First: 1 } ? happened.Text : null;

    private static bool IsEffect(TraceRecord happened) => IsOfDisk(happened) || NetworkFaultItems.Includes(happened)
        || happened.Kind is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested or TraceKind.Pause or TraceKind.Wipe
            or TraceKind.ClockJump or TraceKind.ClockDrift;

    private string OfDisk(string[] words) => (words[0], _fileNames.Of(words[^1])) switch
    {
        ("disk.read-error", var file) => $"fails to read {file}",
        ("disk.write-error", var file) => $"fails to write {file}",
        ("disk.failed-flush" or "disk.failed-directory-flush", var file) => $"fails to flush {file}, so its changes may not be durable",
        ("disk.metadata-error", var file) => $"fails to open, rename or delete {file}",
        ("disk.full", var file) => $"has a full disk when it writes {file}",
        ("disk.bit-rot", var file) => $"has corrupted bytes in {file}",
        ("disk.misdirected-write", var file) => $"writes to {file}, but the disk stores the bytes elsewhere",
        ("disk.stall", "") => "has a stalled disk",
        ("disk.stall", var file) => $"waits for a stalled disk at {file}",
        ("disk.ignored-flush", var file) => $"flushes {file}, but the disk ignores it",
        ("disk.rollback", var folder) => $"gets an older copy of {(folder.Length > 0 ? folder : "its disk")}",
        ("disk.deleted", var file) => $"loses {file}, which someone else deletes",
        ("disk.loss", _) => words[^1],
        _ => string.Join(' ', words),
    };

    // These faults have their own events if they occur, so the plan's description alone means that nothing happened.
    [GeneratedRegex(
        @"^([\d.]+s )?(any fault|crash|wipe|power-?loss|stop|pause|suspend|lose-?in-?flight|disk-?(full|stall)|(read|write)-?error"
            + @"|failed-?flush|failing-?device|(failed|slow)-?disk-?call|starve)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex PlannedFault();

    [GeneratedRegex(@" at '(?!rare-)\w+[.-][^']*'")]
    private static partial Regex Probe();

    private StoryItem? Describe(TraceRecord happened) => happened.Kind switch
    {
        TraceKind.Crash => EndProcess(happened, "is killed", StoryWeights.Fault, []),
        TraceKind.PowerLoss => EndProcess(happened, "loses power", StoryWeights.Fault, []),
        TraceKind.DiskLoss => LoseWrites(happened),
        TraceKind.StopRequested when IsAnnounced(happened) || _faults.Contains(happened.Number) =>
            EndProcess(happened, "is asked to stop", StoryWeights.Fault, []),
        TraceKind.StopRequested => EndProcess(happened, "is asked to stop", StoryWeights.Detail, []),
        TraceKind.Abort => Plain(happened, $"fails: {StoryText.FirstLine(happened.Text ?? string.Empty)}", StoryWeights.Fault),
        TraceKind.Boot when happened.First > 1 =>
            End(_outages, happened, $"; {happened.Machine} restarts at") ? null : Plain(happened, "restarts", StoryWeights.Detail),
        TraceKind.Pause => _pauses[happened.Machine] = Fault(happened, happened.First == 1 ? "is suspended" : "is paused"),
        TraceKind.Resume => End(_pauses, happened, " until") ? null : Plain(happened, "resumes", StoryWeights.Background),
        TraceKind.Wipe => Fault(happened, "gets an empty disk", StoryWeights.Severe),
        TraceKind.ClockJump => Fault(happened, $"has its wall clock set {EventLine.DetailOf(happened)}", StoryWeights.Notable),
        TraceKind.ClockDrift when happened.First != 0 =>
            Fault(happened, $"has its clock rate changed {EventLine.DetailOf(happened)}", StoryWeights.Detail),
        TraceKind.Fault when IsOfDisk(happened) => Fault(
            happened, OfDisk(happened.Text!.Split(' ', 2)),
            happened.Text.StartsWith("disk.stall", StringComparison.Ordinal) ? StoryWeights.Detail : StoryWeights.Fault),
        TraceKind.Fault when Starvation.Is(happened) => Starve(happened),
        TraceKind.Fault when !NetworkFaultItems.Includes(happened) => Announce(happened),
        _ => null,
    };

    private static bool End(Dictionary<string, StoryItem> begun, TraceRecord happened, string words)
    {
        if (!begun.Remove(happened.Machine, out StoryItem? fault))
        {
            return false;
        }

        fault.Remark += $"{words} {StoryText.Seconds(happened.At)}";
        return true;
    }

    private StoryItem Fault(TraceRecord happened, string text, double weight = StoryWeights.Fault) =>
        new(happened, $"FAULT {happened.Machine} {text}{PlaceOf(happened)}", weight)
        {
            IsFault = true,
            IsMinor = weight < StoryWeights.Fault && !IsAnnounced(happened),
            Affected = traffic.Handlers.OpenAt(happened),
        };

    /// <summary>A task that lags until the violation, or until shortly before it, is a likely cause.</summary>
    private StoryItem Starve(TraceRecord happened)
    {
        bool isRecent = events[^1].At - happened.At - new TimeSpan(happened.Second) < Recently;
        return new(happened, $"FAULT {happened.Text}", isRecent ? StoryWeights.Severe : StoryWeights.Fault) { IsFault = true };
    }

    private bool IsAnnounced(TraceRecord effect) => _announcement?.Step == effect.Step;

    private string PlaceOf(TraceRecord effect) =>
        IsAnnounced(effect) && _announcement!.Text is { } text ? Probe().Match(text).Value : string.Empty;

    private StoryItem? Announce(TraceRecord happened)
    {
        _announcement = happened;
        string text = happened.Text ?? EventLine.DetailOf(happened);
        bool hasEffect = events.Skip((int)happened.Number).Take(EffectDistanceMax)
            .Any(next => next.Step == happened.Step && IsEffect(next));
        return hasEffect || PlannedFault().IsMatch(text) ? null
            : new StoryItem(happened, $"FAULT {happened.Machine}: {text}", StoryWeights.Notable) { IsFault = true };
    }

    private StoryItem? LoseWrites(TraceRecord loss)
    {
        _files.TryAdd(loss.Machine, new UnflushedFiles(traffic, _fileNames));
        StoryCall[] requests = [.. _files[loss.Machine].Requests];
        string lost = _files[loss.Machine].Lose(loss);
        if (loss.First + loss.Second == 0)
        {
            return null;
        }

        TraceRecord source = loss;
        if (_items is [.., { Source.Kind: TraceKind.PowerLoss } last] && last.Source.Machine == loss.Machine)
        {
            source = last.Source;
            _items.RemoveAt(_items.Count - 1);
        }

        return EndProcess(source, $"loses power, and with it {lost}", StoryWeights.Severe, requests);
    }

    /// <summary>Names a peer that never learns of a power loss, because the loss closes no connection.</summary>
    private string SilenceAfter(TraceRecord loss)
    {
        foreach (TraceRecord close in events.Skip((int)loss.Number).TakeWhile(next => next.Step == loss.Step)
            .Where(next => next is { Kind: TraceKind.Close, Second: Vanished } && next.Machine == loss.Machine))
        {
            string peer = traffic.PeerOf(close.First, loss.Machine);
            StoryCall? last = traffic.On(close.First).LastOrDefault();
            bool matters = isHang || (last is { LeavesTransactionOpen: true } && last.Request.To == peer);
            if (matters && traffic.CloseOf(close.First, peer) == long.MaxValue)
            {
                string request = last is null ? string.Empty : $" for {last.Brief}";
                return $"; {peer} is not notified, and its connection{request} stays open and silent";
            }
        }

        return string.Empty;
    }

    private StoryItem EndProcess(TraceRecord happened, string text, double weight, StoryCall[] unflushed)
    {
        // A restart without an announcement may be the step of an operator. It matters like a fault, but is not called one.
        bool isFault = happened.Kind != TraceKind.StopRequested || IsAnnounced(happened);
        string line = $"{(isFault ? "FAULT " : null)}{happened.Machine} {text}{PlaceOf(happened)}";
        StoryCall[] recent = [.. traffic.Handlers.ReceivedBefore(happened)
            .TakeWhile(request => happened.At - request.Source.At < Recently && request.Event > _boots.GetValueOrDefault(happened.Machine))
            .Take(RecentMax).Where(request =>
                happened.Kind != TraceKind.StopRequested || RequestPatterns.MissingStepOf(request, traffic).Length > 0)];
        string silence = SilenceAfter(happened);
        return _outages[happened.Machine] = new StoryItem(happened, line, silence.Length > 0 ? StoryWeights.Severe : weight)
        {
            IsFault = weight >= StoryWeights.Fault,
            Remark = silence,
            Affected = [.. traffic.Handlers.OpenAt(happened).Union(unflushed).Union(recent)],
            Consequence = request => (request.IsHandledAt(happened.Number), RequestPatterns.MissingStepOf(request, traffic)) switch
            {
                (true, var missing) => $" while it handles {request.Brief}{missing}",
                (false, [_, ..] missing) => $" after it has answered {request.Brief}{missing}",
                _ => string.Empty,
            },
        };
    }
}
