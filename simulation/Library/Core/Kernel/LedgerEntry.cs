using System.Reflection;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Kernel;

/// <summary>One live resource in a <see cref="Ledger"/>.</summary>
internal sealed partial class LedgerEntry
{
    /// <summary>The name of a blocked thread of the pool.</summary>
    public const string OfPool = "of the pool";

    internal LedgerEntry? Previous { get; set; }

    internal LedgerEntry? Next { get; set; }

    /// <summary>The body of a task; null for other kinds.</summary>
    internal object? Body { get; set; }

    /// <summary>The task; null for other kinds.</summary>
    internal SimulatedTask? Task { get; set; }

    /// <summary>The timer; null for other kinds.</summary>
    internal SimulatedTimer? Timer { get; set; }

    /// <summary>Whether it may outlive every stop, like a connection in the pool of an <c>HttpClient</c>.</summary>
    internal bool BelongsToProcess { get; set; }

    /// <summary>Returns the text that follows its name, such as the line at which a thread waits now.</summary>
    internal Func<string>? DescribeState { get; set; }

    /// <summary>Returns whether it does nothing now, like a database connection without a transaction. Null if it always counts.</summary>
    internal Func<bool>? IsIdle { get; set; }

    /// <summary>For a thread, returns its own methods, outermost last, and the objects through which code may keep it.</summary>
    internal Func<(MethodBase[] Code, object?[] Parts)>? FindThread { get; set; }

    /// <summary>Names a connection, a listener or a file without what differs between runs, such as an ephemeral port.</summary>
    internal string StableName => Kind == LedgerKind.FileHandle ? $"file *{ViolationSignature.WithoutNumbers(Path.GetExtension(Name))}"
        : Kind == LedgerKind.Watcher ? $"watcher{DescribeState!()}"
        : ChosenPort.Replace(DescribeState?.Invoke().Trim() ?? $"{Kind} {Name}", "N");

    [GeneratedRegex(@"\b(?:3[2-9]|[4-6][0-9])[0-9]{3}\b")]
    private static partial Regex ChosenPort { get; }

    /// <summary>The kind of resource.</summary>
    public LedgerKind Kind { get; internal set; }

    /// <summary>The resource's name: a task path, an address or a file path.</summary>
    public string Name { get; internal set; } = string.Empty;

    /// <summary>The path of the task that created the resource.</summary>
    public string CreatedBy { get; internal set; } = string.Empty;

    /// <summary>The virtual time at which the resource was created.</summary>
    public TimeSpan CreatedAt { get; internal set; }

    /// <summary>The stack that created the resource; null unless the world captures stacks.</summary>
    public string? CreationStack { get; internal set; }

    /// <summary>The stop token of a task in a scope. For other resources it is never cancelled.</summary>
    public CancellationToken Stopping { get; internal set; }

    /// <summary>Its description without the stack.</summary>
    internal string Headline => $"{Kind} {Name}{DescribeState?.Invoke()} (created by {CreatedBy} at {CreatedAt.TotalSeconds:0.000000} s)";

    /// <inheritdoc/>
    public override string ToString() => CreationStack is null or "" ? Headline : $"{Headline}\n{CreationStack}";
}
