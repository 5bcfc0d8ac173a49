using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>A failed check.</summary>
/// <param name="Class">The kind of property that was violated.</param>
/// <param name="Name">The stable name of the check, used to group failures with the same defect.</param>
/// <param name="Message">The details of the failure.</param>
/// <param name="Step">The scheduler's step.</param>
/// <param name="At">Virtual time.</param>
public sealed record Violation(ViolationClass Class, string Name, string Message, long Step, TimeSpan At)
{
    /// <summary>Creates a violation for <see cref="World.Fail(Violation)"/>, which adds the step and the time.</summary>
    internal Violation(ViolationClass violationClass, string name, string message)
        : this(violationClass, name, message, 0, TimeSpan.Zero)
    {
    }

    /// <summary>The details of the failure.</summary>
    public string Message
    {
        get => string.Concat(Sections);
        init => Sections = [new(SectionKind.Statement, value)];
    }

    /// <summary>The parts of the message, from which each kind of report selects.</summary>
    internal IReadOnlyList<ViolationSection> Sections { get; init; } = [new(SectionKind.Statement, Message)];

    /// <summary>The name of the machine that failed the check.</summary>
    internal string? Machine { get; init; }

    /// <summary>The path of the task that failed the check.</summary>
    internal string? Task { get; init; }

    /// <summary>The exit code, if the violation is the exit of the machine's program.</summary>
    internal int? ExitCode { get; init; }

    /// <summary>The full name of the exception's type.</summary>
    internal string? ExceptionType { get; init; }

    /// <summary>The stack of the exception or of the offending call, innermost frame first.</summary>
    internal IReadOnlyList<CodeFrame> Frames { get; init; } = [];

    /// <summary>The innermost frame of the user's code in the exception, or else of a package. It is not recorded.</summary>
    internal CodeFrame? Thrower { get; init; }

    /// <summary>The lines of the user's code that have led to a failed check, innermost first. It is not recorded.</summary>
    internal string? Place { get; init; }

    /// <summary>What distinguishes this defect from others that fail the same check. See <see cref="ViolationSignature"/>.</summary>
    internal string? Detail { get; init; }

    /// <summary>The name of the work or the resource that has outlived a stop. It is not recorded.</summary>
    internal string? Leak { get; init; }

    /// <summary>Whether that is the work of a package. It is not recorded.</summary>
    internal bool IsOfPackage { get; init; }

    /// <summary>The conflicting operations of a history that is not linearizable, if the run had a trace listener.</summary>
    internal HistoryConflict? Conflict { get; init; }

    /// <summary>Where the tasks of a machine that hangs or leaks wait, if the run had a trace listener. It is not recorded.</summary>
    internal IReadOnlyList<string> Waits { get; init; } = [];

    /// <summary>The events of the faults that have lately made calls of the failing hosted program fail. It is not recorded.</summary>
    internal IReadOnlyList<long> FaultEvents { get; init; } = [];

    /// <summary>Compares the class, name, message, step and time.</summary>
    public bool Equals(Violation? other) =>
        other is not null && (Class, Name, Message, Step, At) == (other.Class, other.Name, other.Message, other.Step, other.At);

    /// <inheritdoc/>
    public override int GetHashCode() => (Class, Step, At).GetHashCode();

    /// <summary>Creates a violation whose statement continues "the program of MACHINE".</summary>
    internal static Violation OfProgram(ViolationClass violationClass, string name, string machine, string statement) =>
        new Violation(violationClass, name, statement) { Machine = machine }.WithSubject($"the program of {machine}");

    internal static Violation OfUnhandled(Exception exception, string machine, string statement) =>
        new Violation(ViolationClass.Unhandled, $"unhandled.{exception.GetType().Name}", $"{statement}: {exception}")
        {
            Machine = machine,
            Detail = exception is InvariantViolationException ? ViolationSignature.DetailOfInvariant(exception.Message) : null,
        }.WithException(exception);

    /// <summary>Whether a machine has failed the check. Without <see cref="Machine"/>, the first clause of the message decides.</summary>
    internal bool IsOf(string machine) => Machine is not null ? Machine == machine
        : Message.Split(["; ", "\n"], 2, StringSplitOptions.None)[0].Split([.. " ,:()[]'\"`/"])
            .Any(word => word.TrimEnd('.', '!', '?') == machine);

    internal Violation WithSubject(string subject) => this with { Sections = [new(SectionKind.Subject, subject), .. Sections] };

    /// <summary>Appends a section to the message, unless it has no text.</summary>
    internal Violation With(SectionKind kind, params IEnumerable<string?> lines) =>
        string.Join('\n', lines) is [_, ..] text ? this with { Sections = [.. Sections, new(kind, text)] } : this;

    internal Violation Without(params SectionKind[] kinds) =>
        this with { Sections = [.. Sections.Where(section => !kinds.Contains(section.Kind))] };

    internal Violation WithException(Exception exception) =>
        WithException(exception.GetType().ToString(), exception.ToString()) with
        {
            Thrower = CallSites.ThrowerOf(exception),
            Place = Class == ViolationClass.Safety || Assertions.IsFailure(exception) ? CallSites.LinesOf(exception) : null,
        };

    /// <summary>Sets the exception's type, and the frames from a stack as .NET prints it. The message stays unchanged.</summary>
    internal Violation WithException(string? type, string? stack) =>
        this with { ExceptionType = type, Frames = ExceptionText.FramesIn(stack) };
}
