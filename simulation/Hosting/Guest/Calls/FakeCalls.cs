using System.Reflection;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Notes that a request has called a fake or a mock, whose effect no trial can see.</summary>
internal static class FakeCalls
{
    /// <summary>Returns whether the call has left a gap.</summary>
    /// <param name="watch">The calls of the process.</param>
    /// <param name="subject">The name of a fake's method, or the invocation of a dynamic proxy.</param>
    public static bool Note(CallWatch watch, object subject)
    {
        if (watch.Owner.Value <= 0 || (subject as string ?? NameOfMock(subject)) is not { } name)
        {
            return false;
        }

        watch.AddGap(watch.Owner.Value, Caller.Unsimulated(() => CallGaps.Fake(name)));
        return true;
    }

    // A proxy with a target is an interceptor of the application.
    private static string? NameOfMock(object invocation) =>
        ProgramObjects.Call(invocation, "get_Method") is MethodInfo { IsAbstract: true, IsSpecialName: false } method
        && ProgramObjects.Call(invocation, "get_InvocationTarget")?.GetType().Assembly.IsDynamic != false
            ? Caller.Unsimulated(() => NameOf(method))
            : null;

    private static string? NameOf(MethodInfo method) =>
        method.GetParameters() is [_, ..] && Fakes.MayHideEffect(method.DeclaringType!.Namespace, method.ReturnType.Name)
            ? Fakes.NameOf(method.DeclaringType.Name, method.Name)
            : null;
}
