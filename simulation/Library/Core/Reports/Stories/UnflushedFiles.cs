using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Follows the writes and flushes of one machine, to name what a power loss takes.</summary>
internal sealed class UnflushedFiles(Traffic traffic, FileNames fileNames)
{
    private const int NamesMax = 2;
    private const string NoFlush = " without flushing it";
    private readonly List<(string Path, StoryItem? Step)> _writes = [];
    private readonly List<string> _names = [];
    private readonly HashSet<string> _flushed = new(StringComparer.Ordinal);

    /// <summary>One item for each file that the machine has written while it handled a request.</summary>
    public List<StoryItem> Items { get; } = [];

    /// <summary>The requests whose writes are not durable.</summary>
    public IEnumerable<StoryCall> Requests => _writes.Select(static write => write.Step?.Parent).OfType<StoryCall>().Distinct();

    public void Add(TraceRecord happened)
    {
        string path = happened.Text ?? string.Empty;
        if (happened.Kind == TraceKind.Write)
        {
            _writes.Add((path, StepOf(happened, path)));
        }
        else if (happened is { Kind: TraceKind.File, First: 1 })
        {
            _names.Add(path);
        }
        else if (happened is { Kind: TraceKind.Flush, First: 0 })
        {
            // The new folders above it are flushed too.
            _names.RemoveAll(name => name[..Math.Max(0, name.LastIndexOf('/'))] == path.Trim('.')
                || $"{path}/".StartsWith($"{name}/", StringComparison.Ordinal));
        }
        else if (happened.Kind == TraceKind.Flush)
        {
            foreach ((_, StoryItem? step) in _writes.Where(write => write.Path == path && write.Step is { Remark: NoFlush }))
            {
                step!.Remark = step.Parent!.IsHandledAt(happened.Number) ? " and flushes it"
                    : $", and flushes it only at {StoryText.Seconds(happened.At)}";
            }

            _writes.RemoveAll(write => write.Path == path);
            _flushed.Add(path);
        }
    }

    /// <summary>Describes a <see cref="TraceKind.DiskLoss"/>, after which nothing is unflushed.</summary>
    public string Lose(TraceRecord loss)
    {
        string[] files = [.. _writes.Select(static write => write.Path).Reverse().Distinct()];
        string never = files.Length > 0 && !files.Any(_flushed.Contains) ? " (never flushed)" : string.Empty;
        string writes = $"{StoryText.Count(loss.First, "unflushed write")}{List(" to ", files)}{never}";
        string names = $"{StoryText.Count(loss.Second, "file name")} in an unflushed folder"
            + List(": ", [.. Enumerable.Reverse(_names).Distinct()]);
        _writes.Clear();
        _names.Clear();
        return loss.Second == 0 ? writes : loss.First == 0 ? names : $"{writes}, and {names}";
    }

    private string List(string prefix, string[] paths) => paths.Length == 0 ? string.Empty
        : prefix + string.Join(" or ", paths.Take(NamesMax).Select(fileNames.Of))
            + (paths.Length > NamesMax ? " or others" : string.Empty);

    private StoryItem? StepOf(TraceRecord write, string path)
    {
        if (traffic.Handlers.HandledAt(write) is not { } request)
        {
            return null;
        }

        string text = $"{write.Machine} writes {fileNames.Of(path)}";
        if (request.Steps.Find(step => step.Text == text) is not { } item)
        {
            item = new StoryItem(write, text, StoryWeights.Background) { Parent = request };
            request.Steps.Add(item);
            Items.Add(item);
        }

        item.Remark = NoFlush;
        return item;
    }
}
