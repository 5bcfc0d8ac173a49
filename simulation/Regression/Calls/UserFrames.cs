using System.Diagnostics;
using System.Reflection;
using SimGraph.Simulation.Trace;

namespace SimGraph.Regression.Calls;

/// <summary>Finds the application's frames in a stack. Unlike packages, its assemblies have a PDB file beside them.</summary>
internal static class UserFrames
{
    /// <summary>Returns them innermost first, up to the one that the web framework or a completed task has called.</summary>
    public static SourceFrame[] In(StackTrace stack) =>
    [
        .. from frame in stack.GetFrames().TakeWhile(static frame => !ResumesTask(frame)).SkipWhile(static frame => !IsOfUser(frame))
               .TakeWhile(static frame => !IsOfWebFramework(frame))
           where IsOfUser(frame)
           select new SourceFrame(NameOf(frame.GetMethod()!), frame.GetFileName()!.Split('/', '\\')[^1], frame.GetFileLineNumber()),
    ];

    private static bool ResumesTask(StackFrame frame) => frame.GetMethod()?.Name == "RunContinuations";

    private static bool IsOfWebFramework(StackFrame frame) =>
        frame.GetMethod()?.Module.Name.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal) == true;

    private static bool IsOfUser(StackFrame frame) =>
        frame.GetFileName() is not null && frame.GetMethod()?.Module.Assembly is { } assembly && assembly != typeof(UserFrames).Assembly
        && File.Exists(Path.ChangeExtension(assembly.Location, "pdb"));

    // The compiler puts an async method or a lambda into a nested class, with a name such as <SellAsync>d__1.
    private static string NameOf(MethodBase method)
    {
        (Type? type, string name) = (method.DeclaringType, method.Name);
        for (; type?.Name is ['<', ..]; type = type.DeclaringType)
        {
            name = name is ['<', ..] ? name : type.Name;
        }

        return $"{type?.Name}.{name.TrimStart('<').Split('>')[0]}";
    }
}
