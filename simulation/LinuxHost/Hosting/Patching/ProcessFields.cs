namespace SimGraph.Hosting.Patching;

/// <summary>The static fields of System.Private.CoreLib for which each hosted process has its own values.</summary>
internal static class ProcessFields
{
    public static readonly (string Type, string[] Fields)[] All =
    [
        ("System.AppContext", ["s_dataStore", "s_switches", "UnhandledException", "FirstChanceException"]),
        ("System.AppDomain", ["s_domain"]),
        ("System.Diagnostics.Debug", ["s_provider"]),
        ("System.Environment", ["s_commandLineArgs", "s_processId"]),
        ("System.Globalization.CultureInfo",
            ["s_DefaultThreadCurrentCulture", "s_DefaultThreadCurrentUICulture", "s_userDefaultCulture", "s_userDefaultUICulture"]),
        ("System.Reflection.Assembly", ["s_overriddenEntryAssembly", "s_loadfile", "s_loadFromAssemblyList", "s_loadFromHandlerSet"]),
        ("System.Runtime.ExceptionServices.ExceptionHandling", ["s_handler"]),
        ("System.Runtime.InteropServices.NativeLibrary", ["s_nativeDllResolveMap"]),
        ("System.Runtime.Loader.AssemblyLoadContext",
            ["s_allContexts", "s_nextId", "AssemblyLoad", "AssemblyResolve", "ResourceResolve", "TypeResolve"]),
        ("System.Runtime.Loader.DefaultAssemblyLoadContext", ["s_loadContext"]),
        ("System.Text.EncodingProvider", ["s_providers"]),
        ("System.Threading.Tasks.TaskScheduler", ["UnobservedTaskException", "s_taskSchedulerIdCounter"]),
        ("System.TimeZoneInfo", ["s_cachedData"]),
    ];
}
