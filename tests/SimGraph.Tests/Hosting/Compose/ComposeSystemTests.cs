using SimGraph.Hosting;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

public sealed class ComposeSystemTests : IDisposable
{
    private const string Settings = Head + "x-simgraph:\n";

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_keys_of_a_service_reach_the_model()
    {
        _folder.Write("key.txt", "secret");
        HostedService app = _folder.App(Head + """
                scale: 3
                restart: always
                deploy: { restart_policy: { condition: on-failure }, resources: { limits: { memory: 1G } } }
                hostname: host
                container_name: app
                networks: { back: { aliases: [alias] }, front: }
                stop_grace_period: 1m0.5s
                volumes: [data:/data, './App:/source:ro,z', ./missing:/empty, { type: bind, source: key.txt, target: /key }]
                tmpfs: /scratch:size=1m
                secrets: [key]
                ports: ["80:8080"]
                x-other: { anything: 1 }
                x-simgraph: { may-leak: true, tolerated-exit-codes: [3, 4] }
              client: { build: App, links: ["app:linked"] }
            volumes: { data: }
            secrets: { key: { file: key.txt } }
            """);
        Assert.Equal((3, RestartPolicy.OnFailure, 60.5, true), (app.Replicas, app.Restart, app.StopTimeout.TotalSeconds, app.MayLeak));
        Assert.Equal(["host", "alias", "linked"], app.Aliases);
        Assert.Equal([3, 4], app.ToleratedExitCodes);
        Assert.Equal(
            ["/data  False", "/source App True", "/empty  False", "/key key.txt False", "/scratch  False", "/run/secrets/key key.txt True"],
            app.Volumes.Select(volume => _folder.Shorten($"{volume.Target} {volume.Source} {volume.IsReadOnly}")));
    }

    [Fact]
    public void Profiles_select_services_and_the_check_is_enabled_with_its_dependencies()
    {
        _folder.Variables["COMPOSE_PROFILES"] = "a, b";
        HostedSystem system = _folder.Load(Head + """
                depends_on: { inactive: { required: false }, none: {}, active: { required: false } }
              active: { build: App, profiles: [b] }
              inactive: { image: x, profiles: [c] }
              none: { image: x, deploy: { replicas: 0 } }
              audit: { build: App, profiles: [c], depends_on: [needed] }
              needed: { build: App, profiles: [c] }
            x-simgraph: { check: audit }
            """);
        Assert.Equal(["test", "app", "active", "audit", "needed"], system.Services.Select(static service => service.Name));
        Assert.Equal([new("active")], system.Services[1].DependsOn);
    }

    [Fact]
    public void The_keys_of_the_extension_reach_the_model()
    {
        _folder.Write("Next/Next.csproj", "<Project />");
        HostedSystem system = _folder.Load(Head + """
                command: serve
              audit: { build: App }
            x-simgraph:
              check: audit
              check-timeout: 90s
              unreliable: app
              upgrade: { app: { build: Next, environment: [NEW=1] } }
              faults: [power-loss, one-way-cut]
              outage-max: 500ms
              fault-time: 1h
              history: kv
              forbidden-output: [FATAL]
              environment: { TZ: UTC }
              start: 2028-02-28T23:59
              duration: 2d
              races: true
              ignore: [hosted.hang]
              allow-leak: [timer]
              allow: [e_sqlite3]
            """);
        Assert.Equal(("audit", "kv", true, "UTC"), (system.Check, system.HistoryModel, system.FindsRaces, system.Environment["TZ"]));
        Assert.Equal(
            [90, 0.5, 3600, 172_800],
            new[] { system.CheckTimeout, system.OutageMax, system.FaultTime, system.Duration }
                .Select(static time => time!.Value.TotalSeconds));
        Assert.Equal(new DateTimeOffset(2028, 2, 28, 23, 59, 0, TimeSpan.Zero), system.Start);
        Assert.Equal([MachineFaultKind.PowerLoss, MachineFaultKind.OneWayCut], system.RandomFaults);
        Assert.Equal(
            ["FATAL", "hosted.hang", "timer", "e_sqlite3"],
            system.ForbiddenOutput.Concat(system.IgnoredChecks).Concat(system.AllowedLeaks).Concat(system.AllowedCalls));
        HostedService app = Assert.Single(system.Services, static service => service.IsUnreliable);
        Assert.Equal((_folder.PathOf("Next/Next.csproj"), "1"), (app.Upgrade!.Path, app.Upgrade.Environment["NEW"]));
        Assert.Equal(["serve"], app.Upgrade.Arguments);
    }

    [Fact]
    public void Scripts_reach_the_model()
    {
        HostedSystem system = _folder.Load(Head + """
                scale: 2
              job: { build: App, x-simgraph: { on-demand: true } }
            x-simgraph:
              script:
                - { wait: 5s, fault: clog, on: [app-2], others: test, for: 30s, amount: 200 }
                - { after: { request: 3, from: test, to: app }, fault: drop-answer }
                - { after: { event: flush, on: app, number: 2 }, fault: crash }
                - { upgrade: app, program: { command: next } }
                - { heal: all }
                - phase: setup
                  steps: [{ run: job, exit-code: tolerated, repeat: true }, { start: job }, { stop: job }, { wait: 1s }]
            """);
        Assert.True(system.Services[2].StartsOnDemand);
        Assert.Equal([ScriptPhase.Faults, ScriptPhase.Setup], system.Scripts.Select(static script => script.Phase));
        HostedStep[] steps = [.. system.Scripts.SelectMany(static script => script.Steps)];
        Assert.Equal(
            ["Fault Clog app-2", "Fault LoseInFlight", "Fault Crash", "Upgrade app", "Heal", "Run job", "Start job", "Stop job", "Wait"],
            steps.Select(static step => string.Join(' ', step.Targets.Prepend($"{step.Action} {step.Fault}".Trim()))));
        Assert.Equal((5, 30, 200, "test"), (steps[0].Delay.Seconds, steps[0].Duration!.Value.Seconds, steps[0].Amount, steps[0].Others[0]));
        Assert.Equal(new HostedEvent("request", "test") { To = "app", Number = 3 }, steps[1].After);
        Assert.Equal(new HostedEvent("flush", "app") { Number = 2 }, steps[2].After);
        Assert.Equal(["next"], steps[3].Program!.Arguments);
        Assert.Equal((null, true), (steps[5].ExitCode, steps[5].Repeats));
    }

    [Theory]
    [InlineData(Head + "    enviroment: []", "4: unknown key 'enviroment' in 'app'; did you mean 'environment'?")]
    [InlineData(Head + "    deploy: { replica: 2 }", "4: unknown key 'replica' in 'deploy'; did you mean 'replicas'?")]
    [InlineData(Head + "x-simgrpah: {}", "4: unknown key 'x-simgrpah' at the top level; did you mean 'x-simgraph'?")]
    [InlineData(Head + "  x-simgraph: {}", "4: 'x-simgraph' belongs at the top level or in a service; check its indentation")]
    [InlineData(Head + "    x-simgraph: { unreliable: true }", "4: unknown key 'unreliable' in 'x-simgraph'; it belongs in the top-level")]
    [InlineData(Head + "    depends_on: [tset]", "4: there is no service 'tset'; did you mean 'test'?")]
    [InlineData(Head + "    depends_on: [b]\n  b: { depends_on: [app] }", "5: the dependencies form a cycle: app -> b -> app")]
    [InlineData(Head + "    restart: allways", "4: 'allways' is not a value of 'restart'; did you mean 'always'?")]
    [InlineData(Head + "    scale: many", "4: 'scale' must be a whole number from 0 to 100, not 'many'")]
    [InlineData(Head + "    volumes: [data:/data]", "4: the top-level 'volumes' has no 'data'")]
    [InlineData(Head + "    hostname: localhost", "4: the name 'localhost' is reserved")]
    [InlineData(Head + "    depends_on: [test]", "4: the service 'app' depends on the workload 'test'")]
    [InlineData(Settings + "  unrelaible: [app]", "5: unknown key 'unrelaible' in 'x-simgraph'; did you mean 'unreliable'?")]
    [InlineData(Settings + "  unreliable:\n    - db", "6: there is no service 'db'; there are: test, app")]
    [InlineData(Settings + "  workload: ap", "5: there is no service 'ap'; did you mean 'app'?")]
    [InlineData(Settings + "  check: app\n  omit: app", "5: the service 'app' is omitted")]
    [InlineData(Settings + "  check: test", "5: the service 'test' cannot be both workload and check")]
    [InlineData(Settings + "  upgrade: { app: Lost }", "5: 'app' is built from Lost, which does not exist")]
    [InlineData(Settings + "  faults: [powerloss]", "5: 'powerloss' is not a value of 'faults'; did you mean 'power-loss'?")]
    [InlineData(Settings + "  duration: 30", "5: 'duration' must be a duration such as 500ms, 30s or 1h30m, not '30'")]
    [InlineData(Settings + "  start: 01/02/2028", "5: 'start' must be 'now' or a date")]
    [InlineData(Settings + "  script:\n    - { fault: crash, on: app-2 }", "6: there is no replica 'app-2'; 'app' has only one")]
    [InlineData(Settings + "  script:\n    - { stop: app, start: app }", "6: 'stop' cannot be used in a step with 'start'")]
    [InlineData(Settings + "  script:\n    - { fault: drop-answer }", "6: 'drop-answer' needs 'after")]
    [InlineData(Settings + "  script:\n    - { wait: 1s }\n    - { fault: crash }", "7: step 2 of the script: the fault crash names")]
    public void A_mistake_gives_one_message_with_its_line(string text, string expected) =>
        Assert.StartsWith($"1.yaml:{expected}", _folder.ErrorOf(() => _folder.Load(text)), StringComparison.Ordinal);

    [Fact]
    public void A_missing_workload_is_explained()
    {
        _folder.Write("compose.yaml", Settings + "  races: true");
        Assert.Matches(
            "^compose.yaml:4: there is no workload,(.*\n)+  x-simgraph:\n    workload: workload$",
            _folder.ErrorOf(() => _folder.LoadFiles(".")));
    }
}
