using System.Net;
using SimGraph.Hosting;
using SimGraph.Runtime;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Servers;

/// <summary>A scenario reads a Compose file with one line.</summary>
[Collection(ServerRuns.Collection)]
public sealed class ComposeTests : IDisposable
{
    private const string Wallet = "simulation/samples/Wallet";

    private readonly string _diary = RepositoryFiles.Find("tests", "Programs", "Diary", "Diary");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Services_start_in_their_order_with_their_names_variables_and_volumes()
    {
        File.WriteAllText(Path.Join(_folder.Path, "entries.txt"), "mounted;");
        string file = Write($$"""
            services:
              cache: { image: redis, command: --requirepass word }
              job: { build: {{_diary}}, command: [job, thread] }
              web:
                build: {{_diary}}
                scale: 2
                hostname: diary
                environment: { Owner: "${OWNER}" }
                volumes: [./entries.txt:/app/entries.txt]
                depends_on: { job: { condition: service_completed_successfully } }
            """);

        RunResult result = ServerRuns.Passing(async (world, _) =>
        {
            ServiceMachines system = await world.AddComposeAsync([file], new Dictionary<string, string> { ["OWNER"] = "shop" });

            using var http = new HttpClient();
            using HttpResponseMessage added = await http.PostAsync($"http://{system["web-2"].ConnectionString}/entries/new", null);
            Assert.Equal("mounted;new;", await added.Content.ReadAsStringAsync());
            Assert.Contains(" shop ", await http.GetStringAsync("http://diary:8080/about"), StringComparison.Ordinal);
            Assert.Equal(["cache", "web-1", "web-2"], system.Select(static machine => machine.Name));
            Assert.Equal("cache:6379,password=word", system["cache"].ConnectionString);
            Assert.Equal("PONG", await system["cache"].QueryAsync("ping"));
            Assert.InRange(world.Now, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(3));
        });

        Assert.Contains("Diary.dll", result.Builds.Select(static build => build.Key));
    }

    [Fact]
    public void A_later_test_gets_a_changed_variable_and_a_changed_file()
    {
        const string Variable = "SIMGRAPH_TEST_HOST";
        string file = Write($$"""services: { web: { build: {{_diary}}, hostname: "${{Variable}}" } }""");
        void Resolves(string name) => ServerRuns.Passing(async (world, _) =>
        {
            await world.AddComposeAsync(file);
            await Dns.GetHostAddressesAsync(name);
        });

        try
        {
            Environment.SetEnvironmentVariable(Variable, "first");
            Resolves("first");
            Environment.SetEnvironmentVariable(Variable, "second");
            Resolves("second");
            Write($$"""services: { third: { build: {{_diary}} } }""");
            Resolves("third");
        }
        finally
        {
            Environment.SetEnvironmentVariable(Variable, null);
        }
    }

    [Fact]
    public void Clients_reach_each_replica_that_runs()
    {
        string file = Write($$"""services: { web: { build: {{_diary}}, scale: 2 } }""");

        ServerRuns.Passing(async (world, _) =>
        {
            ServiceMachines system = await world.AddComposeAsync(file);
            IPAddress[][] answers = await Task.WhenAll(Enumerable.Range(0, 20).Select(static _ => Dns.GetHostAddressesAsync("web")));
            Assert.Equal(2, answers.DistinctBy(static answer => answer[0]).Count());

            system["web-1"].Machine.PowerLoss();
            Assert.Equal(await Dns.GetHostAddressesAsync("web-2"), await Dns.GetHostAddressesAsync("web"));
        });
    }

    [Theory]
    [InlineData("2m", null)]
    [InlineData("1m", "leak.stop-too-slow")]
    public void A_random_stop_may_take_the_grace_period(string period, string? violation)
    {
        string file = Write($$"""services: { web: { build: {{_diary}}, stop_grace_period: {{period}}, command: "--Drains=0:01:30" } }""");

        RunResult result = ServerRuns.Of(async (world, harness) => await RandomFaults.RunAsync(
            world, harness, TimeSpan.FromSeconds(10), await world.AddComposeAsync(file), new() { Kinds = [MachineFaultKind.Stop] }));

        Assert.Equal((violation, true), (result.Violation?.Name, result.VirtualTime > TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void A_program_has_the_folders_of_its_container()
    {
        string file = Write($$"""
            services:
              web:
                build:
                  context: {{_diary}}
                  dockerfile_inline: |
                    FROM mcr.microsoft.com/dotnet/aspnet:11.0
                    WORKDIR /Diary
                    ENTRYPOINT ["dotnet", "/Diary/Diary.dll"]
                working_dir: /data
            """);

        Assert.Equal("/Diary/ /data True", Get(file, "folders"));
    }

    [Theory]
    [InlineData("", "Europe/Berlin  web")]
    [InlineData("TZ: Asia/Tokyo, LANG: de_DE.UTF-8", "Asia/Tokyo de-DE web")]
    [InlineData("TZ: Nowhere, LC_ALL: C.UTF-8", "UTC  web")]
    public void A_program_has_the_time_zone_and_the_culture_of_its_container(string variables, string expected)
    {
        string file = Write($$"""
            services: { web: { build: {{_diary}}, environment: { {{variables}} } } }
            x-simgraph: { time-zone: Europe/Berlin }
            """);

        Assert.Equal(expected, Get(file, "locale"));
    }

    [Fact]
    public void The_password_of_Redis_may_come_from_a_variable()
    {
        string file = Write("""
            services:
              cache:
                image: redis
                command: sh -c 'redis-server --requirepass "$${WORD}"'
                environment: { WORD: secret }
            """);

        ServerRuns.Passing(async (world, _) =>
        {
            ServiceMachine cache = (await world.AddComposeAsync(file))["cache"];
            Assert.Equal(("cache:6379,password=secret", "PONG"), (cache.ConnectionString, await cache.QueryAsync("ping")));
        });
    }

    [Fact]
    public void A_missing_file_fails_the_run() =>
        Assert.Equal("harness.cannot-run", ServerRuns.Of(static (world, _) => world.AddComposeAsync("missing.yaml")).Violation?.Name);

    [Theory]
    [Nightly("databases")]
    [InlineData("lost-update", "balance-matches-payments")]
    [InlineData("write-skew", "wallet-is-covered")]
    [InlineData("stale-cache", "balance-is-current")]
    [InlineData("commit-retry", "payment-booked-once")]
    public void The_bugs_of_Wallet_are_found(string bug, string check) => Assert.Equal(
        check,
        Enumerable.Range(1, 100)
            .Select(seed => ServerRuns.Of((world, harness) => PayAsync(world, harness, $"{Wallet}/bugs/{bug}.yaml"), (ulong)seed).Violation)
            .FirstOrDefault(static violation => violation is not null)?.Name);

    [Fact]
    [Nightly("databases")]
    public void Wallet_survives_faults()
    {
        ServerRuns.Require();
        SimulationTest.Run(static (world, harness) => PayAsync(world, harness), options: new() { Seeds = 20 });
    }

    private static async Task PayAsync(World world, IPlatform harness, params string[] overrides)
    {
        ServiceMachines wallet = await world.AddComposeAsync([$"{Wallet}/compose.yaml", .. overrides]);
        Task paying = wallet["holders"].RunAsync();
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(1), wallet);
        await paying;
        await wallet["audit"].RunAsync();
    }

    private static string? Get(string file, string path)
    {
        string? answer = null;
        ServerRuns.Passing(async (world, _) =>
        {
            await world.AddComposeAsync(file);
            using var http = new HttpClient();
            answer = await http.GetStringAsync($"http://web:8080/{path}");
        });
        return answer;
    }

    private string Write(string text)
    {
        string file = Path.Join(_folder.Path, "compose.yaml");
        File.WriteAllText(file, text);
        return file;
    }
}
