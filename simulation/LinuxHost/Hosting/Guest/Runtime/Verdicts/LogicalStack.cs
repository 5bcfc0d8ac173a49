using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>The methods that run on a thread and those that await them, innermost first. One costly walk answers all questions.</summary>
internal sealed class LogicalStack(List<SourceFrame> frames, IEnumerable<MethodBase> methods)
{
    private MethodBase[]? _methods;

    /// <summary>The frames of the program's own code.</summary>
    public List<SourceFrame> Frames => frames;

    /// <summary>Examines all methods, also those of libraries.</summary>
    public T Examine<T>(Func<IEnumerable<MethodBase>, T> examine) => Caller.Unsimulated(() => examine(_methods ??= [.. methods]));
}
