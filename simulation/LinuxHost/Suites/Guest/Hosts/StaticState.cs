using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Guest.Hosts;

/// <summary>Finds a static field whose state a new host would inherit, because all hosts of a test share one process.</summary>
internal sealed class StaticState(CallWatch calls, Func<Type, bool> isOfApplication)
{
    private readonly List<(string Name, object Value)> _read = [];
    private readonly List<string> _written = [];
    private readonly List<string> _ofTests = [];
    private string _latest = string.Empty;

    public string? Field { get; private set; }

    /// <summary>Call it after a first execution, which fills lazy tables.</summary>
    public void Watch() => TestSession.Of(calls.Process).Observer.Called += OnCall;

    // A table whose keys are types only caches reflection.
    private static bool Synchronizes(Type type) => type == typeof(object) || type.Namespace switch
    {
        "System.Threading" => !type.IsGenericType && !type.IsValueType,
        "System.Collections.Concurrent" => type.GenericTypeArguments is not [{ Name: nameof(Type) }, _],
        "System.Threading.Channels" => true,
        "System" when type.GenericTypeArguments is [var lazy] && type.Name == typeof(Lazy<>).Name => Synchronizes(lazy),
        _ => type.Name == "MemoryCache",
    };

    private bool HasState(Type type) =>
        Synchronizes(type) || (isOfApplication(type) && type.GetFields(Members.OfInstance).Any(static one => Synchronizes(one.FieldType)));

    private void OnCall(ThreadCall call, object? subject)
    {
        switch (call)
        {
            case ThreadCall.ReadStatic:
                _latest = (string)subject!;
                break;

            // A single write may initialize a lazy field.
            case ThreadCall.WriteStatic when !_written.Contains((string)subject!):
                _written.Add((string)subject!);
                break;
            case ThreadCall.WriteStatic:
                Note((string)subject!);
                break;
            case ThreadCall.StaticObject when subject is not null && !_read.Exists(known => known.Name == _latest):
                _read.Add((_latest, subject));
                Note(Caller.Unsimulated(() => HasState(subject.GetType())) ? _latest : null);
                break;
            case ThreadCall.WriteCollection:
                Note(_read.Find(known => known.Value == subject).Name);
                break;
        }
    }

    private void Note(string? name)
    {
        if (name is null || Field is not null || calls.Host.Value is null || ThreadControl.Self!.Initializers > 0
            || _ofTests.Contains(name))
        {
            return;
        }

        if (Caller.Unsimulated(() => OwnCode.CallerIn(new StackTrace())?.DeclaringType is { } user && isOfApplication(user)))
        {
            Field = name;
        }
        else
        {
            _ofTests.Add(name);
        }
    }
}
