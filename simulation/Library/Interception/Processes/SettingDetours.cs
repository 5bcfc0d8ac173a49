using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Keeps the settings that a process changes from the real process.</summary>
internal static class SettingDetours
{
    private const string Context = "System.AppContext";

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

    private sealed class Settings
    {
        public Dictionary<string, object?> Data { get; } = [];

        public Dictionary<string, bool> Switches { get; } = [];
    }

    // The runtime loads each assembly once for all, so a handler is real until its run is over.
    private sealed class Resolvers : List<ResolveEventHandler>, IDisposable
    {
        public void Dispose() => ForEach(static handler => AppDomain.CurrentDomain.AssemblyResolve -= handler);
    }
}
