using System.Globalization;
using SimGraph.Cluster.Consensus;
using static System.FormattableString;

namespace SimGraph.Properties.Consensus;

/// <summary>Writes and reads the lines of a script, such as <c>Lose n1 > n2 Heartbeat turns=1</c>, and names steps in reports.</summary>
internal static class CoreStepText
{
    private const string TurnsPrefix = "turns=";

    public static string Write(CoreStep step)
    {
        string[] words =
        [
            $"{step.Kind}",
            $"{step.Nodes}",
            step.Peers.IsEmpty ? string.Empty : $"> {step.Peers}",
            step.Message == default ? string.Empty : $"{step.Message}",
            step.Number == 0 ? string.Empty : Invariant($"{step.Number}"),
            step.Turns == CoreStep.UntilQuiet ? string.Empty : Invariant($"{TurnsPrefix}{step.Turns}"),
        ];
        return string.Join(' ', words.Where(static word => word.Length > 0));
    }

    /// <exception cref="FormatException">The line is not a step.</exception>
    public static CoreStep Read(string? line)
    {
        string[] words = line?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];
        if (words is [] || NameIn<CoreStepKind>(words[0]) is not { } kind)
        {
            throw new FormatException($"the step \"{line}\" must begin with one of {string.Join(", ", Enum.GetNames<CoreStepKind>())}");
        }

        var step = new CoreStep(kind) { Turns = CoreStep.UntilQuiet };
        bool isPeer = false;
        foreach (string word in words.Skip(1))
        {
            step = word switch
            {
                ">" when !isPeer => step,
                _ when NumberIn(word, "n") is >= 1 and <= NodeSet.SlotsMax and var id => isPeer
                    ? step with { Peers = step.Peers | NodeSet.Of(id - 1) } : step with { Nodes = step.Nodes | NodeSet.Of(id - 1) },
                _ when NumberIn(word, TurnsPrefix) is >= 0 and < CoreStep.UntilQuiet and var turns => step with { Turns = (byte)turns },
                _ when step.Number == 0 && NumberIn(word, string.Empty) is >= 0 and var number => step with { Number = (ushort)number },
                _ when step.Message == default && NameIn<MessageKind>(word) is { } message => step with { Message = message },
                _ => throw new FormatException($"the step \"{line}\" has the unknown or extra word \"{word}\""),
            };
            isPeer |= word == ">";
        }

        var operands = StepOperands.Of(kind);
        return operands.Allow(step) ? step
            : throw new FormatException($"the step \"{line}\" must have the form \"{kind}{operands} [{TurnsPrefix}N]\"");
    }

    /// <summary>The name under which a fault is counted; null for other steps.</summary>
    public static string? FaultOf(CoreStepKind kind) => kind switch
    {
        CoreStepKind.Duplicate => "consensus.duplicate-message",
        CoreStepKind.Lose => "consensus.lost-message",
        CoreStepKind.Shorten => "consensus.short-append",
        CoreStepKind.Hold => "consensus.late-message",
        CoreStepKind.Unreachable => "consensus.failed-connection",
        CoreStepKind.Partition => "consensus.partition",
        CoreStepKind.Cut => "consensus.cut-link",
        CoreStepKind.Crash => "consensus.crash",
        CoreStepKind.CutLog => "consensus.cut-log",
        CoreStepKind.LoseDisk => "consensus.lost-disk",
        CoreStepKind.RecoverQuorum => "consensus.lasting-outage",
        _ => null,
    };

    /// <summary>A noun phrase for a fault or an operation; null for the steps that every run has.</summary>
    public static string? PhraseOf(CoreStep step) => step.Kind switch
    {
        CoreStepKind.Duplicate => $"a duplicate {MessageOf(step)}",
        CoreStepKind.Lose => $"a lost {MessageOf(step)}",
        CoreStepKind.Shorten => $"a shortened {MessageOf(step)}",
        CoreStepKind.Hold => $"a delayed {MessageOf(step)}",
        CoreStepKind.Unreachable => $"a failed connection from {step.Nodes} to {step.Peers}",
        CoreStepKind.Partition => $"a partition between {step.Nodes} and the others",
        CoreStepKind.Cut => $"a one-way partition from {step.Nodes} to {step.Peers}",
        CoreStepKind.Crash => $"a crash of {step.Nodes}",
        CoreStepKind.CutLog => $"a {(step.Number == 0 ? "torn" : "damaged")} end of the log of {step.Nodes}",
        CoreStepKind.LoseDisk => $"a lost disk of {step.Nodes}",
        CoreStepKind.RecoverQuorum => "a lasting outage of all nodes but a quorum",
        CoreStepKind.Timeout => $"an election timeout of {step.Nodes}",
        CoreStepKind.Write => $"a write on {step.Nodes}",
        CoreStepKind.Read => $"a read on {step.Nodes}",
        CoreStepKind.LeaseRead => "a read by lease",
        CoreStepKind.Snapshot => $"a snapshot on {step.Nodes}",
        CoreStepKind.Add => $"the addition of {step.Peers} by {step.Nodes}",
        CoreStepKind.Promote => $"the promotion of {step.Peers} by {step.Nodes}",
        CoreStepKind.Remove => $"the removal of {step.Peers} by {step.Nodes}",
        CoreStepKind.Handover => $"a handover by {step.Nodes}",
        CoreStepKind.Resign => $"the resignation of {step.Nodes}",
        CoreStepKind.Transfer => $"a transfer of leadership from {step.Nodes} to {step.Peers}",
        _ => null,
    };

    private static string MessageOf(CoreStep step) => $"{step.Message} from {step.Nodes} to {step.Peers}";

    private static T? NameIn<T>(string word)
        where T : struct, Enum => Enum.IsDefined(typeof(T), word) ? Enum.Parse<T>(word) : null;

    private static int NumberIn(string word, string prefix) => word.StartsWith(prefix, StringComparison.Ordinal)
        && ushort.TryParse(word.AsSpan(prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out ushort number) ? number : -1;
}
