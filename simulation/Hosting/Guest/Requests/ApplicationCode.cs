using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>Divides the user's own code into tests and application. Use it outside the simulation.</summary>
internal sealed class ApplicationCode(HostedProcess process)
{
    private bool? _isInTestAssembly;

    /// <summary>Whether the tests reference no project of the application.</summary>
    private bool IsInTestAssembly => _isInTestAssembly ??= !process.Assemblies.Entry!.GetReferencedAssemblies()
        .Any(name => process.Assemblies.IsOwn(Path.Join(Path.GetDirectoryName(process.Command.Program), $"{name.Name}.dll")));

    /// <summary>Returns a name such as <c>OrderService.PayAsync</c>.</summary>
    public static string NameOf(MethodBase method) =>
        $"{Outermost(method.DeclaringType!).Name.Split('`')[0]}.{CallSites.NameOf(method).Split('.')[^1]}";

    /// <summary>Identifies the statements that some methods are executing on the current thread.</summary>
    public static string PositionsOf(IReadOnlyList<MethodBase> methods) => string.Join(
        ' ', new StackTrace().GetFrames().Where(frame => methods.Contains(frame.GetMethod())).Select(static frame => frame.GetILOffset()));

    /// <summary>Whether the outermost method of a stack belongs to the class of a test, to a base class or to a fixture.</summary>
    public static bool BeginsInClassOf(MethodBase test, MethodBase[] stack) =>
        stack is [.., var outermost] && Supports(Outermost(test.DeclaringType!), outermost);

    /// <summary>Returns the index of the application's method that the method of a test has called, or -1.</summary>
    /// <param name="stack">The user's methods on a logical stack, innermost first.</param>
    /// <param name="test">The running test.</param>
    public int EntryIn(MethodBase[] stack, TestMethod test)
    {
        int start = Array.FindLastIndex(
            stack, method => IsOfTests(method) && NameOf(method).EndsWith($".{test.Method}", StringComparison.Ordinal));
        if (start < 0)
        {
            return -1;
        }

        Type testClass = Outermost(stack[start].DeclaringType!);
        int entry = Array.FindLastIndex(stack, start, method => IsInTestAssembly ? !Supports(testClass, method) : !IsOfTests(method));
        return entry < 0 || Outermost(stack[entry].DeclaringType!).Name is "Program" or "Startup" ? -1 : entry;
    }

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    private static bool Supports(Type testClass, MethodBase method) => Outermost(method.DeclaringType!) is var type
        && (type.IsAssignableFrom(testClass) || type.Name.EndsWith("Fixture", StringComparison.Ordinal));

    // A project of shared fixtures refers to a test framework or to the test host.
    private bool IsOfTests(MethodBase method) =>
        method.Module.Assembly == process.Assemblies.Entry || method.Module.Assembly.GetReferencedAssemblies().Any(static used =>
            TestFrameworks.Contains(used.Name!) || used.Name is "Microsoft.AspNetCore.Mvc.Testing" or "Testcontainers");
}
