using System.Collections;
using System.Globalization;
using System.Reflection;

namespace SimGraph.Hosting.Reuse;

/// <summary>
/// A snapshot, taken before the first run, of the settings, counters and events that programs change in System.Private.CoreLib. The
/// simulator also uses that assembly, so its static fields cannot all be reset.
/// </summary>
internal sealed class CoreState
{
    private readonly IDictionary _variables = Environment.GetEnvironmentVariables();

    private readonly (FieldInfo Field, object? Value)[] _fields =
    [
        .. Save(typeof(Environment), "s_processId"),
        .. Save(typeof(AppContext), "s_dataStore", "s_switches", "UnhandledException", "FirstChanceException"),
        .. Save(typeof(AppDomain), "ProcessExit"),
        .. Save(typeof(CultureInfo), "s_DefaultThreadCurrentCulture", "s_DefaultThreadCurrentUICulture"),
        .. Save(typeof(Task), "s_taskIdCounter"),
        .. Save(typeof(TaskScheduler), "UnobservedTaskException"),
    ];

    public void Restore()
    {
        IDictionary variables = Environment.GetEnvironmentVariables();
        foreach (string name in variables.Keys.Cast<string>().Concat(_variables.Keys.Cast<string>()))
        {
            if (!Equals(variables[name], _variables[name]))
            {
                Environment.SetEnvironmentVariable(name, (string?)_variables[name]);
            }
        }

        foreach ((FieldInfo field, object? value) in _fields)
        {
            field.SetValue(AppDomain.CurrentDomain, Copy(value));
        }
    }

    private static IEnumerable<(FieldInfo, object?)> Save(Type type, params string[] names) =>
        from name in names
        let found = type.GetField(name, BindingFlags.Static | BindingFlags.Instance | BindingFlags.NonPublic)
            ?? throw new MissingFieldException(type.Name, name)
        select (found, Copy(found.GetValue(AppDomain.CurrentDomain)));

    private static object? Copy(object? value) =>
        value is IDictionary ? Activator.CreateInstance(value.GetType(), value) : value;
}
