namespace SimGraph.Hosting.Suites.Model;

/// <summary>Something that a thread or a work item did in a described run. It is kept outside the trace, and so outside the hash.</summary>
/// <param name="Order">Its position among all such events of the run.</param>
/// <param name="Thread">The name of the thread, such as <c>thread A</c>.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Text">For instance, <c>reads `count` at Cart.cs:11</c>.</param>
internal sealed record ThreadEvent(long Order, string Thread, ThreadEventKind Kind, string Text)
{
    /// <summary>The number of trace events before it.</summary>
    public long After { get; init; }

    public TimeSpan At { get; init; }

    public long Step { get; init; }

    /// <summary>The accessed field, the started thread, the line of a call, or the test that begins or ends.</summary>
    public string? Target { get; init; }

    /// <summary>The source line of the event, such as <c>Cart.cs:11</c>; null if it has none.</summary>
    public string? Place { get; init; }

    /// <summary>The ticks of the wall clock when a test begins or ends.</summary>
    public long WallTicks { get; init; }

    /// <summary>Whether the explanation of the failure names it.</summary>
    public bool IsNamed { get; init; }

    /// <summary>Whether it is a step of the tested code, of which a run can have any number.</summary>
    public bool IsOrdinary => Kind is ThreadEventKind.Start or ThreadEventKind.Read or ThreadEventKind.Write or ThreadEventKind.Call;
}
