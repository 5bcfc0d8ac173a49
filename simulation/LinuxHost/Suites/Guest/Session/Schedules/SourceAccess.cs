using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Suites.Model;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>An access to shared state, in the words of <see cref="AccessLabels"/>.</summary>
/// <param name="Strand">The thread or work item.</param>
/// <param name="Verb">"read", "wrote", "used" or "called".</param>
/// <param name="Target">The field, method or collection.</param>
/// <param name="Line">The file name and the line, such as "Cart.cs:31".</param>
internal sealed record SourceAccess(Strand Strand, string Verb, string Target, string Line)
{
    /// <summary>Its event; null until the thread has made the access.</summary>
    public ThreadEvent? Event { get; set; }

    /// <summary>The object and the offset. Null for an access that the race detector does not check, such as a volatile one.</summary>
    public object? Address { get; set; }

    /// <summary>The access in the present tense, as a story has it.</summary>
    public string Action => LabelText.ActionOf(ToString());

    public static SourceAccess Parse(Strand strand, string label)
    {
        (string verb, string target, string line) = LabelText.Split(label);
        return new SourceAccess(strand, verb, target, line);
    }

    /// <summary>Returns the innermost line of the tested code on the calling thread's stack, if there is one. This is slow.</summary>
    public static string? LineOfCaller() => Caller.Unsimulated(static () => new StackTrace(fNeedFileInfo: true).GetFrames()
        .Where(static frame => frame.GetFileName() is not null && frame.GetMethod()?.Module.Assembly is { } assembly
            && ProcessAssemblies.Of(assembly) is not null && !TestFrameworks.Contains(assembly.GetName().Name!))
        .Select(static frame => $"{frame.GetFileName()!.Split('/', '\\')[^1]}:{frame.GetFileLineNumber()}")
        .FirstOrDefault());

    /// <summary>Whether the order of the two accesses can matter.</summary>
    public bool ConflictsWith(SourceAccess other) => SharesTargetWith(other) && (Verb != "read" || other.Verb != "read");

    public bool SharesTargetWith(SourceAccess other) =>
        Address is null || other.Address is null ? Target == other.Target : Address.Equals(other.Address);

    public override string ToString() => $"{Verb} {Target} at {Line}";
}
