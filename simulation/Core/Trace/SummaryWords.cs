using static System.FormattableString;

namespace SimGraph.Simulation.Trace;

/// <summary>Describes an event in plain words, and rates its relevance.</summary>
internal static class SummaryWords
{
    /// <summary>The machine on which the scenario itself runs.</summary>
    public const string Harness = "world";

    private const string PowerLoss = "loses power";

    public static (string Text, SummaryWeight Weight) Of(TraceRecord happened) => happened.Kind switch
    {
        TraceKind.Violation => ($"VIOLATION {happened.Text}", SummaryWeight.Violation),
        TraceKind.Client => (TextOf(happened), SummaryWeight.Operation),
        TraceKind.Output => (TextOf(happened), SummaryWeight.Log),
        TraceKind.Phase => ($"phase {TextOf(happened)}", SummaryWeight.Lifecycle),
        TraceKind.Note => OfNote(happened),
        TraceKind.Fault => OfFault(happened),
        TraceKind.Partition =>
            (happened.First == 0 ? "all links are healed" : $"is connected again{With(happened)}", SummaryWeight.Lifecycle),
        _ => OfMachine(happened),
    };

    private static (string Text, SummaryWeight Weight) OfMachine(TraceRecord happened) => happened.Kind switch
    {
        TraceKind.Boot when happened.First > 1 => (Invariant($"starts again, as process {happened.First}"), SummaryWeight.Lifecycle),
        TraceKind.StopRequested => ("is asked to stop", SummaryWeight.Lifecycle),
        TraceKind.Abort => ($"its program failed: {happened.Text}", SummaryWeight.Fault),
        TraceKind.Crash => ("is killed", SummaryWeight.Fault),
        TraceKind.PowerLoss => (PowerLoss, SummaryWeight.Fault),
        TraceKind.DiskLoss when happened.First + happened.Second > 0 =>
            ($"{PowerLoss}, and with it what was not flushed: {LossOf(happened)}", SummaryWeight.Loss),
        TraceKind.Pause => (happened.First == 1 ? "is suspended" : "is paused", SummaryWeight.Fault),
        TraceKind.Resume => ("resumes", SummaryWeight.Lifecycle),
        TraceKind.Wipe => ("gets an empty disk", SummaryWeight.Fault),
        TraceKind.ClockJump => ($"its clock jumps {EventLine.DetailOf(happened)}", SummaryWeight.Fault),
        _ => (string.Empty, SummaryWeight.None),
    };

    private static (string Text, SummaryWeight Weight) OfNote(TraceRecord happened)
    {
        string text = TextOf(happened);
        return text.StartsWith("task started: ", StringComparison.Ordinal) ? (text, SummaryWeight.None)
            : text.StartsWith("task failed: ", StringComparison.Ordinal) ? (text, SummaryWeight.Fault)
            : (text, happened.Machine == Harness ? SummaryWeight.Operation : SummaryWeight.Log);
    }

    private static (string Text, SummaryWeight Weight) OfFault(TraceRecord happened)
    {
        string text = TextOf(happened);
        bool isNetwork = text.StartsWith("network.", StringComparison.Ordinal);
        SummaryWeight weight = text.Split(' ')[0] switch
        {
            "network.partial-read" or "network.segmentation" => SummaryWeight.Detail,
            "disk.stall" => SummaryWeight.Trouble,
            _ =>
                isNetwork && !text.StartsWith("network.partition", StringComparison.Ordinal) ? SummaryWeight.Trouble : SummaryWeight.Fault,
        };
        return ($"FAULT {text}", weight);
    }

    private static string LossOf(TraceRecord happened) => happened switch
    {
        { First: 0 } => Count(happened.Second, "file name"),
        { Second: 0 } => Count(happened.First, "write"),
        _ => $"{Count(happened.First, "write")}, {Count(happened.Second, "file name")}",
    };

    private static string Count(long number, string what) => Invariant($"{number} {what}{(number == 1 ? string.Empty : "s")}");

    private static string With(TraceRecord happened) => happened.Text is null ? string.Empty : $" with {happened.Text}";

    private static string TextOf(TraceRecord happened) => happened.Text ?? Invariant($"{happened.First} {happened.Second}");
}
