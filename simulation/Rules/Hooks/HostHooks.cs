namespace SimGraph.Rules.Hooks;

/// <summary>The hooks into the generic host and its services.</summary>
internal static class HostHooks
{
    private const string Hosting = "Microsoft.Extensions.Hosting";
    private const string Injection = "Microsoft.Extensions.DependencyInjection";

    private static readonly LibraryHook Stops = new(Hosting, HookScope.Stops, "the work that outlives the stop of a host");
    private static readonly LibraryHook Abstractions = Stops with { Assembly = $"{Hosting}.Abstractions", Trigger = Hosting };

    private static readonly LibraryHook Services =
        new($"{Injection}.Abstractions", HookScope.Tests, "the services that tests call directly, under --faults");

    public static readonly LibraryHook Host = Stops.In($"{Hosting}.Internal.Host");

    public static readonly LibraryHook[] HostEntries =
        [Host.Rewritten("StartAsync"), Host.Rewritten("StopAsync"), Host.Rewritten("DisposeAsync")];

    public static readonly LibraryHook BackgroundService = Abstractions.In($"{Hosting}.BackgroundService");
    public static readonly LibraryHook HostedService = Abstractions.In($"{Hosting}.IHostedService");

    public static readonly LibraryHook[] ServiceEntries =
        [BackgroundService.Rewritten("StartAsync"), BackgroundService.Rewritten("StopAsync")];

    public static readonly LibraryHook BackgroundCatcher =
        (Host with { Scope = HookScope.Runs, Loss = "the exceptions of background services" }).Frame("TryExecuteBackgroundServiceAsync");

    public static readonly LibraryHook Lifetime =
        (Host with { Scope = HookScope.Runs, Loss = "the exceptions of a host's events" }).In($"{Hosting}.Internal.ApplicationLifetime");

    public static readonly LibraryHook Start =
        (Host with { Scope = HookScope.Runs, Loss = "the exceptions that end the start of a host" }).Frame("StartAsync");

    public static readonly LibraryHook WaitForShutdown =
        (Abstractions with { Scope = HookScope.Runs, Loss = "whether a host is idle or hangs" })
            .In($"{Hosting}.HostingAbstractionsHostExtensions").Frame("WaitForShutdownAsync");

    public static readonly LibraryHook[] BuildEvents =
    [
        new LibraryHook(Hosting, HookScope.Tests, WebHooks.Requests) { Trigger = WebHooks.TestHost }.Text(Hosting),
        new LibraryHook(Hosting, HookScope.Tests, WebHooks.Requests) { Trigger = WebHooks.TestHost }.Text("HostBuilding"),
    ];

    public static readonly LibraryHook CreateScope = Services.In($"{Injection}.IServiceScopeFactory").Called("CreateScope");
    public static readonly LibraryHook ScopeProvider = Services.In($"{Injection}.IServiceScope").Called("get_ServiceProvider");

    public static readonly LibraryHook Stopping = (Services with { Assembly = Abstractions.Assembly, Trigger = Hosting })
        .In($"{Hosting}.IHostApplicationLifetime").Called("get_ApplicationStopping");
}
