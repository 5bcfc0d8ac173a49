using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Notes that a request has called a fake or a mock, whose effect no trial can see.</summary>
internal sealed class FakeCalls(CallWatch watch)
{
    // The fakes that the target has called before its first write.
    private readonly List<string> _opening = [];

    /// <summary>A faked type that surrounds the calls of the target, as a lock or a unit of work does.</summary>
    public string? Guard { get; private set; }

    /// <summary>The latest faked type that the target has called.</summary>
    public string? Latest { get; private set; }

    /// <summary>Begins again for another target.</summary>
    public void Forget()
    {
        _opening.Clear();
        (Guard, Latest) = (null, null);
    }

    /// <summary>Returns whether the call has left a gap.</summary>
    /// <param name="subject">The name of a fake's method, or the invocation of a dynamic proxy.</param>
    public bool Note(object subject)
    {
        if (watch.Owner.Value <= 0 || (subject as string ?? NameOfMock(subject)) is not { } name)
        {
            return false;
        }

        watch.AddGap(watch.Owner.Value, Caller.Unsimulated(() => CallGaps.Fake(name.TrimEnd(Fakes.Surrounds))));
        if (watch.Owner.Value == CallOwners.Request)
        {
            NoteGuard(name);
        }

        return true;
    }

    // A proxy with a target is an interceptor of the application.
    private static string? NameOfMock(object invocation) =>
        ProgramObjects.Call(invocation, TestHooks.MockedMethod.Name) is MethodInfo { IsAbstract: true, IsSpecialName: false } method
        && ProgramObjects.Call(invocation, TestHooks.MockTarget.Name)?.GetType().Assembly.IsDynamic != false
            ? Caller.Unsimulated(() => NameOf(method))
            : null;

    private static string? NameOf(MethodInfo method) => Fakes.NameOf(
        method.DeclaringType!.Namespace, method.DeclaringType.Name, method.Name, method.ReturnType.ToString(),
        [.. method.GetParameters().Select(static one => one.ParameterType.Name)]);

    private void NoteGuard(string name)
    {
        string type = Latest = name.Split('.')[0];
        bool isOpening = !Array.Exists(watch.Calls, static call => call is { Owner: CallOwners.Request, Writes: true });
        if (isOpening ? name[^1] == Fakes.Surrounds : _opening.Exists(first => first != name && first.Split('.')[0] == type))
        {
            Guard = type;
        }
        else if (isOpening && !_opening.Contains(name))
        {
            _opening.Add(name);
        }
    }
}
