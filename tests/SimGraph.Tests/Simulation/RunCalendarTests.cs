using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using SimGraph.Hosting;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>The dates on which runs of hosted programs start.</summary>
[LinuxOnly("hosted runs use its names of time zones")]
public sealed class RunCalendarTests : IDisposable
{
    private static readonly DateTimeOffset Now = Date("2027-05-10T12:00Z");
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-calendar-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Some_seeds_start_shortly_before_each_kind_of_boundary()
    {
        RunCalendar[] drawn = Draw(new RunCalendar(), Profiles.Swarm, CertificateValidity.Always);
        string[] boundaries =
            ["2026-01-01T00:00Z", "2026-01-02T00:00Z", "2026-02-01T00:00Z", "2026-03-29T01:00Z", "2026-10-25T01:00Z", "2027-01-01T00:00Z"];
        Assert.Equal(boundaries.Select(Date), drawn.Select(static one => one.Start() + one.UntilBoundary).Distinct().Order());
        Assert.InRange(drawn.Count(static one => one.Start() == World.Epoch), 120, 180);
        Assert.All(
            Draw(new RunCalendar(), Profiles.Lite, CertificateValidity.Always), static one => Assert.Equal(World.Epoch, one.Start()));
    }

    [Fact]
    public void A_chosen_start_is_never_moved() => Assert.All(
        Draw(new RunCalendar { ChosenStart = Now.ToUnixTimeSeconds() }, Profiles.Brutal, CertificateValidity.Always),
        static one => Assert.Equal(Now, one.Start()));

    [Theory, Slow]
    [InlineData("--Path=keys/c.pem", null)]
    [InlineData("keys/c.pfx secret", null)]
    [InlineData("none", """{ "Certificate": { "Path": "keys/c.pfx", "Password": "secret" } }""")]
    [InlineData("/https/c.pfx secret", null, true)]
    public void Each_run_starts_while_a_fresh_certificate_is_valid(string arguments, string? settings, bool isMounted = false)
    {
        using var key = ECDsa.Create();
        var request = new CertificateRequest("CN=web", key, HashAlgorithmName.SHA256);
        using X509Certificate2 fresh = request.CreateSelfSigned(Now, Now.AddDays(30));
        using X509Certificate2 future = request.CreateSelfSigned(Now.AddDays(100), Now.AddDays(200));
        string keys = Directory.CreateDirectory(Path.Join(_folder, "keys")).FullName;
        File.WriteAllText(Path.Join(keys, "c.pem"), fresh.ExportCertificatePem());
        File.WriteAllBytes(Path.Join(keys, "c.pfx"), fresh.Export(X509ContentType.Pkcs12, "secret"));
        File.WriteAllText(Path.Join(_folder, "future.crt"), future.ExportCertificatePem());
        File.WriteAllText(Path.Join(_folder, "key.pem"), key.ExportECPrivateKeyPem());
        File.WriteAllText(Path.Join(_folder, "appsettings.json"), settings);

        var command = new HostedCommand("web", Path.Join(_folder, "Web.dll"), arguments.Split(' ')) { WorkingFolder = _folder };
        ServiceVolume[] volumes = isMounted ? [new("/https/c.pfx", Path.Join(keys, "c.pfx"))] : [];
        RunCalendar[] drawn = Draw(new RunCalendar(), Profiles.Swarm, CertificateValidity.Of([command], [], volumes, Now));
        Assert.All(drawn, static one => Assert.InRange(one.Start(), Now, Now.AddDays(29)));
        Assert.Contains(drawn, static one => one.Boundary == DateBoundary.EndOfMonth);
    }

    [Theory]
    [InlineData(null, DateBoundary.SummerTimeEnds, "2026-10-25 01:00:00Z")]
    [InlineData("America/New_York", DateBoundary.SummerTimeBegins, "2026-03-08 07:00:00Z")]
    [InlineData("Asia/Tokyo", DateBoundary.EndOfMonth, "2026-01-31 15:00:00Z")]
    [InlineData("UTC", DateBoundary.SummerTimeBegins, "2026-01-02 00:00:00Z")]
    public void A_boundary_is_that_of_the_chosen_zone(string? zone, DateBoundary boundary, string expected) =>
        Assert.Equal(expected, $"{new RunCalendar { Boundary = boundary }.In(zone, culture: null).Start():u}");

    [Theory]
    [InlineData("Europe/Atlantis", null)]
    [InlineData("", null)]
    [InlineData(null, "de_DE.UTF-8")]
    public void An_unknown_zone_and_a_malformed_culture_are_refused(string? zone, string? culture) =>
        Assert.Throws<UsageException>(() => new RunCalendar().In(zone, culture));

    private static RunCalendar[] Draw(RunCalendar calendar, string profile, CertificateValidity certificates) =>
    [
        .. Enumerable.Range(1, 200).Select(
            seed => calendar.Draw(new PlanChoices(new SeededChoices((ulong)seed)), profile, TimeSpan.FromSeconds(1), certificates)),
    ];

    private static DateTimeOffset Date(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);
}
