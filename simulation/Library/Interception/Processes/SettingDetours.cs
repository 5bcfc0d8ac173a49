using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Keeps the settings that a process changes from the real process.</summary>
internal static class SettingDetours
{
    private const string Context = "System.AppContext", UriParserType = "System.UriParser, System.Private.Uri";

    private static Settings Own => InterceptedRun.Current.Process.Part<Settings>();

    [Replaces(Context, "SetData")]
    private static void SetData(string name, object? value) => Own.Data[name] = value;

    [Detour(Context, "GetData")]
    private static bool GetData(string name, out object? result) => Own.Data.TryGetValue(name, out result);

    [Replaces(Context, "SetSwitch")]
    private static void SetSwitch(string name, bool isOn) => Own.Switches[name] = isOn;

    [Detour(Context, "TryGetSwitch")]
    private static bool GetSwitch(string name, out bool isOn, out bool result) => result = Own.Switches.TryGetValue(name, out isOn);

    [Detour("System.AppDomain", "add_AssemblyResolve")]
    private static void AddResolver(AppDomain domain, ResolveEventHandler handler) => InterceptedRun.Current.Part<Resolvers>().Add(handler);

    [Replaces("System.Threading.Thread/LocalDataStore", "EnsureNameToSlotMap")]
    private static Dictionary<string, LocalDataStoreSlot> GetSlots() => Own.Slots;

    // Processes exchange objects of the class Uri, so they share the parsers of the usual schemes.
    [Replaces(UriParserType, "FetchSyntax")]
    private static void AddParser(UriParser parser, string scheme, int port)
    {
        if (RuntimeMembers.Read(parser, "_scheme") is not "" || UriParser.IsKnownScheme(scheme))
        {
            throw new InvalidOperationException($"The parser, or the URI scheme '{scheme}', is already registered.");
        }

        RuntimeMembers.Method(typeof(UriParser), "OnRegister").Invoke(parser, BindingFlags.DoNotWrapExceptions, null, [scheme, port], null);
        RuntimeMembers.Field(typeof(UriParser), "_scheme").SetValue(parser, scheme);
        RuntimeMembers.Field(typeof(UriParser), "_port").SetValue(parser, port);
        RuntimeMembers.Method(typeof(UriParser), "CheckSetIsSimpleFlag").Invoke(parser, null);
        Own.UriParsers[scheme] = parser;
    }

    [Detour(UriParserType, "GetSyntax")]
    [Detour(UriParserType, "FindOrFetchAsUnknownV1Syntax")]
    private static bool FindParser(string scheme, out UriParser? result) => Own.UriParsers.TryGetValue(scheme, out result);

    // After a violation the thread never continues, so the program can neither catch it nor act on its broken state.
    private static void Check(string method, bool condition, string name, string? details, string? file, int line)
    {
        if (PatchedRuntime.Current is not InterceptedRun { Process.Machine: var machine } run)
        {
            return;
        }

        if (ServiceChecks.ViolationOf(machine, method, condition, name, details, file, line) is { } violation)
        {
            run.World.Fail(violation);
            throw run.Waits.WaitForever();
        }

        ServiceChecks.Count(machine.Probes, method, condition, name);
    }

    private sealed class Settings
    {
        public Dictionary<string, LocalDataStoreSlot> Slots => field ??= [];

        public Dictionary<string, UriParser> UriParsers => field ??= [];

        public Dictionary<string, object?> Data { get; } = new()
        {
            [ServiceChecks.Entry] = new Action<string, bool, string, string?, string?, int>(Check),
            [ServiceChecks.DrawEntry] = static (string name) =>
                (PatchedRuntime.Current as InterceptedRun)?.Process.Machine.Probes.Buggify(name) is true,
        };

        public Dictionary<string, bool> Switches { get; } = [];
    }

    // The runtime loads each assembly once for all, so a handler is real until its run is over.
    private sealed class Resolvers : List<ResolveEventHandler>, IDisposable
    {
        public void Dispose() => ForEach(static handler => AppDomain.CurrentDomain.AssemblyResolve -= handler);
    }
}
