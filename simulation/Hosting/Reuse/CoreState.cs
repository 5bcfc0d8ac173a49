using System.Collections;
using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text;

namespace SimGraph.Hosting.Reuse;

/// <summary>
/// A snapshot, taken before the first run, of the settings, counters and events that programs change in System.Private.CoreLib. The
/// simulator also uses that assembly, so its static fields cannot all be reset.
/// </summary>
internal sealed class CoreState
{
    // The default scheduler takes its id when it is created, which must happen before the snapshot.
    static CoreState() => _ = TaskScheduler.Default.Id;

    private readonly IDictionary _variables = Environment.GetEnvironmentVariables();

    private readonly (FieldInfo Field, object? Value)[] _fields =
    [
        .. Save(typeof(Environment), "s_processId"),
        .. Save(typeof(AppContext), "s_dataStore", "s_switches", "UnhandledException", "FirstChanceException"),
        .. Save(typeof(AppDomain), "ProcessExit"),
        .. Save(typeof(CultureInfo), "s_DefaultThreadCurrentCulture", "s_DefaultThreadCurrentUICulture"),
        .. Save(typeof(TaskScheduler), "UnobservedTaskException", "s_taskSchedulerIdCounter"),
        .. Save(typeof(AssemblyLoadContext), "AssemblyLoad", "TypeResolve", "ResourceResolve", "AssemblyResolve"),
        .. Save(typeof(EncodingProvider), "s_providers"),
        .. Save(typeof(ExceptionHandling), "s_handler"),
        .. Save(typeof(Debug), "s_provider"),
    ];

    /// <summary>The runtime accepts only one resolver of native libraries for each assembly, and the next process sets it again.</summary>
    public static void RemoveResolvers(AssemblyLoadContext assemblies)
    {
        FieldInfo map = typeof(NativeLibrary).GetField("s_nativeDllResolveMap", BindingFlags.Static | BindingFlags.NonPublic)!;
        if (map.GetValue(null) is ConditionalWeakTable<Assembly, DllImportResolver> resolvers)
        {
            foreach (Assembly assembly in assemblies.Assemblies)
            {
                resolvers.Remove(assembly);
            }
        }
    }

    public void Restore()
    {
        TimeZoneInfo.ClearCachedData();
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
