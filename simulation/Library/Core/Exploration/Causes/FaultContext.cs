using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Says what the programs were doing at an event, and what a developer should check because of that.</summary>
internal sealed class FaultContext(RecordedRun run)
{
    private const int TextMax = 80;

    private readonly Call[] _calls = CallsOf(run.Messages);

    /// <summary>Returns a noun phrase for a fault, and an instruction.</summary>
    public (string Phrase, string Advice) Of(OccurredFault fault)
    {
        string noun = FaultNouns.Counted(fault.Name, fault.Count);
        if (fault.Event is not { } happened)
        {
            return (noun, "check how the system handles that fault");
        }

        (string effect, string advice) = fault.Name switch
        {
            "network.partial-read" or "network.segmentation" =>
                ($"on {happened.Machine}", "check the code that expects a whole message from one read"),
            "network.connect-refused" or "network.connect-hang" =>
                ($"from {happened.Machine}", "check what it does when it cannot connect"),
            "network.stall" or "network.clog" or "network.slow-link" => OfConnection(happened, "delays", "is late"),
            "network.reset" or "network.half-open" or "network.silence" or "network.mute" or "network.lost-in-flight" =>
                OfConnection(happened, "loses", "fails"),
            _ when fault.Name.StartsWith("disk.", StringComparison.Ordinal) =>
                ($"on {happened.Machine}", $"check how it handles that for {happened.Text!.Split(' ', 2)[^1]}"),
            _ => OfMachine(happened),
        };
        string ofLast = effect.StartsWith("that ", StringComparison.Ordinal) ? $"of which {effect["that ".Length..]}" : effect;
        return (fault.Count == 1 ? $"{noun} {effect}" : $"{noun}, the last {ofLast}", advice);
    }

    /// <summary>Names two requests that one machine had open at once, as near to an event as possible; null if there are none.</summary>
    public string? OverlapAt(long number)
    {
        const int Nearest = 64;
        Call[] near = [.. _calls.OrderBy(one => Math.Max(one.Request.Sent - number, number - one.End)).Take(Nearest)];
        return near.SelectMany(first => near
                .Where(second => second.Request.To == first.Request.To && second.Request.Connection != first.Request.Connection
                    && second.Request.Sent > first.Request.Sent && second.Request.Sent < first.End)
                .Select(second => TextOf(first) == TextOf(second) ? $"{first.Request.To} handles two {TextOf(first)} at the same time"
                    : $"{first.Request.To} handles {TextOf(first)} and {TextOf(second)} at the same time"))
            .FirstOrDefault();
    }

    private static Call[] CallsOf(IReadOnlyList<TraceMessage> messages)
    {
        ILookup<int, TraceMessage> answers = messages.Where(static message => message.IsAnswer).ToLookup(static answer => answer.Request);
        return
        [
            .. messages.Index().Where(static one => one.Item is { IsAnswer: false, IsRoutine: false })
                .Select(one => new Call(one.Item, answers[one.Index].LastOrDefault())),
        ];
    }

    private static string TextOf(Call call) => StoryText.Printable(call.Request.Text, TextMax);

    private (string Effect, string Advice) OfConnection(TraceRecord fault, string verb, string outcome)
    {
        // The event of a fault comes just before the send that it affects.
        Call? open = _calls.LastOrDefault(one => one.Request.Connection == fault.Second && one.Request.Sent <= fault.Number + 1);
        if (open is null || open.End < fault.Number)
        {
            return ($"that {verb} a message from {fault.Machine}", $"check what happens when that message {outcome}");
        }

        bool isAnswer = open.Request.Delivered is > 0 and var delivered && delivered < fault.Number;
        bool isRepeated = _calls.Any(later => later.Request.Sent > fault.Number + 1
            && (later.Request.From, later.Request.Text) == (open.Request.From, open.Request.Text));
        return (
            $"that {verb} {(isAnswer ? "the answer to " : string.Empty)}{TextOf(open)}",
            isRepeated ? "check what happens when that request is repeated"
            : isAnswer ? $"check what {open.Request.From} does when it cannot know whether that request took effect"
            : $"check what {open.Request.From} does when that request {outcome}");
    }

    private (string Effect, string Advice) OfMachine(TraceRecord fault)
    {
        string machine = fault.Machine;
        TraceRecord[] effects =
            [.. run.Events.Skip((int)fault.Number - 1).TakeWhile(next => next.At == fault.At).Where(next => next.Machine == machine)];
        bool losesWrites = Array.Exists(effects, static next => next.Kind == TraceKind.DiskLoss && next.First + next.Second > 0);
        bool ends = Array.Exists(effects, static next => next.Kind is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested);
        Call? last = _calls.LastOrDefault(one => one.Request.To == machine && one.Request.Delivered is > 0 and var delivered
            && delivered < fault.Number);
        bool isOpen = last is not null && !(last.Answer?.Sent < fault.Number);
        string when = last is null ? string.Empty : isOpen ? $" while it handles {TextOf(last)}" : $" after it has answered {TextOf(last)}";
        return losesWrites
            ? ($"of {machine} that discards unflushed writes{when}", "check that it flushes each write before it relies on it")
            : ($"of {machine}{when}", (ends, isOpen) switch
            {
                (true, true) => "check what its restart does with a request that is only half done",
                (true, false) => "check what it kept only in memory at that moment, and what it recovers after the restart",
                _ => $"check how {machine} and its peers behave during and after that fault",
            });
    }

    private sealed record Call(TraceMessage Request, TraceMessage? Answer)
    {
        /// <summary>The event at which the client had its answer, if it ever did.</summary>
        public long End => Answer is { Delivered: > 0 } answer ? answer.Delivered : long.MaxValue;
    }
}
