namespace SimGraph.Coyote.Hooks;

/// <summary>A step of the user's code.</summary>
/// <param name="Operation">Coyote's number of the task that takes it.</param>
/// <param name="Kind">What it does.</param>
/// <param name="Subject">The memory that it reads or writes, or else its action.</param>
/// <param name="Place">Its source line.</param>
internal readonly record struct Step(ulong Operation, StepKind Kind, string Subject, string Place)
{
    public override string ToString() => $"task {Operation} ".PadRight(9) + $"{Place} ".PadRight(26)
        + Kind switch { StepKind.Read => "reads ", StepKind.Write => "writes ", _ => string.Empty } + Subject;
}
