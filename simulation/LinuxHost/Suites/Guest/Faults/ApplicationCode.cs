using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Routes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Divides the user's own code into tests and application. Use it outside the simulation.</summary>
internal sealed class ApplicationCode(HostedProcess process)
{
    private bool? _isInTestAssembly;

    /// <summary>Whether there are no compiled tests, or they reference no project of the application.</summary>
    private bool IsInTestAssembly =>
        _isInTestAssembly ??= TestSession.Of(process).Engine is not null || !process.Assemblies.Entry!.GetReferencedAssemblies()
        .Any(name => process.Assemblies.IsOwn(Path.Join(Path.GetDirectoryName(process.Command.Program), $"{name.Name}.dll")));

    /// <summary>Returns a route such as <c>OrderService.PayAsync</c>.</summary>
    public static Route RouteOf(MethodBase method) =>
        Route.OfMethod(Outermost(method.DeclaringType!).Name.Split('`')[0], CallSites.NameOf(method).Split('.')[^1]);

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
        int start = Array.FindLastIndex(stack, method => IsOfTests(method) && RouteOf(method).Method == test.Method);
        if (start < 0)
        {
            return -1;
        }

        Type testClass = Outermost(stack[start].DeclaringType!);
        int entry = Array.FindLastIndex(stack, start, method => IsInTestAssembly ? !Supports(testClass, method) : !IsOfTests(method));
        return entry < 0 || IsSetUp(Outermost(stack[entry].DeclaringType!)) ? -1 : entry;
    }

    /// <summary>Returns a route such as <c>Orders.PayAsync</c> or <c>Send(PayOrder)</c>; null if the call is no request.</summary>
    public Route? RouteOf(HandlerCall call)
    {
        Type service = call.Service.Instance.GetType();
        if (IsSetUp(service) || call.Arguments.Any(static argument => argument is Delegate or (IDisposable and not Stream)))
        {
            return null;
        }

        if (call.Arguments is [{ } message, ..] && IsOfApplication(message.GetType()) && Dispatches(call.Method))
        {
            return Route.OfMessage(call.Method.Name, MessageName(message.GetType()));
        }

        // A proxy for interceptors has no name of its own.
        Type named = service.Assembly.IsDynamic ? call.Service.Type : service;
        return IsOfApplication(named) ? Route.OfMethod(Outermost(named).Name.Split('`')[0], call.Method.Name) : null;
    }

    /// <summary>Whether a class has the shape of a message handler: it implements a generic interface with a single method.</summary>
    public static bool HandlesMessages(Type type) => type is { Name: ['<', ..], DeclaringType: { } outer }
        ? HandlesMessages(outer)
        : type.GetInterfaces().Any(static one => one.IsGenericType && one.Assembly != typeof(object).Assembly && one.GetMethods() is [_]);

    private static string MessageName(Type type) => $"{type.DeclaringType?.Name}.{type.Name.Split('`')[0]}".TrimStart('.');

    // A mediator takes messages of any type, and a repository only the type of its entities.
    private static bool Dispatches(MethodInfo method) => !method.DeclaringType!.IsGenericType
        && method.ReturnType.Namespace == typeof(Task).Namespace
        && (method.IsGenericMethod ? method.GetGenericMethodDefinition() : method).GetParameters()[0].ParameterType is var type
        && (type.IsGenericParameter || type == typeof(object) || (type.IsAbstract && type.Assembly != typeof(object).Assembly));

    // With these, a test starts the application or reaches its database.
    private static bool IsSetUp(Type? type) => type is not null && (type.Name is "Program" or "Startup" or "DbContext"
        || type.GetInterface(DataHooks.Interceptor.Type) is not null || IsSetUp(type.BaseType));

    public bool IsOfApplication(Type type) => process.OwnCode.Contains(type) && (IsInTestAssembly || !IsOfTests(type));

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    private static bool Supports(Type testClass, MethodBase method) => Outermost(method.DeclaringType!) is var type
        && (type.IsAssignableFrom(testClass) || type.Name.EndsWith("Fixture", StringComparison.Ordinal));

    // A project of shared fixtures refers to a test framework or to the test host.
    private bool IsOfTests(MemberInfo method) =>
        method.Module.Assembly == process.Assemblies.Entry
        || method.Module.Assembly.GetReferencedAssemblies().Any(static used => TestFrameworks.MarksTests(used.Name!));
}
