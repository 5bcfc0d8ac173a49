using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Something that a story may mention: a fault, a request with its answer, an operation or a log line.</summary>
/// <param name="source">The event that determines its position in the story.</param>
/// <param name="text">Its line, without the consequence.</param>
/// <param name="weight">Its score if nothing links it to the violation. See <see cref="StoryWeights"/>.</param>
internal class StoryItem(TraceRecord source, string text, double weight)
{
    public TraceRecord Source => source;

    public long Event => source.Number;

    public string Text { get; set; } = text;

    /// <summary>The text without its numbers, which similar items share.</summary>
    public string Shape => field ??= StoryText.ShapeOf(Text);

    public double Weight { get; } = weight;

    public bool IsFault { get; init; }

    /// <summary>Whether it is a fault of a kind that is frequent and usually harmless, such as a delay.</summary>
    public bool IsMinor { get; init; } = weight < StoryWeights.Notable;

    /// <summary>The kind of evidence that it is, if a story always shows some of that kind.</summary>
    public ItemKind Evidence { get; set; }

    /// <summary>The items that a story shows with it, such as the holder of the lock for which it waits.</summary>
    public IReadOnlyList<StoryItem> Explanations { get; set; } = [];

    /// <summary>The number of its connection; 0 for none.</summary>
    public long Connection { get; init; }

    /// <summary>The request that the machine was handling.</summary>
    public StoryCall? Parent { get; set; }

    /// <summary>The outermost request to which it belongs, or else the item itself.</summary>
    public StoryItem Root => Parent?.Root ?? this;

    /// <summary>The requests that a fault has affected.</summary>
    public IReadOnlyList<StoryCall> Affected { get; init; } = [];

    /// <summary>Describes the effect on one of <see cref="Affected"/>, as a continuation of <see cref="Text"/>.</summary>
    public Func<StoryCall, string>? Consequence { get; init; }

    /// <summary>The end of the line, such as the time at which a fault ended.</summary>
    public string Remark { get; set; } = string.Empty;

    /// <summary>The number of consecutive similar items that it represents.</summary>
    public int Count { get; set; } = 1;

    /// <summary>How much of what the violation names it contains: 0 for nothing, about 1 for a distinctive value.</summary>
    public double Mention { get; set; }

    public double Score { get; set; }
}
