using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Each program observes the same in a run as on real .NET.</summary>
[LinuxOnly("other systems have other errors")]
public sealed class ConformanceTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public static TheoryData<string> Programs => [.. All.Keys];

    private static Dictionary<string, Func<Transcript, Task>> All => new()
    {
        ["TCP"] = NetworkPrograms.TcpAsync,
        ["UDP"] = NetworkPrograms.UdpAsync,
        ["HTTP"] = NetworkPrograms.HttpAsync,
        ["files"] = LocalPrograms.FilesAsync,
        ["handles"] = static notes => Task.Run(() => LocalPrograms.Handles(notes)),
        ["folders"] = static notes => Task.Run(() => LocalPrograms.Folders(notes)),
        ["times"] = static notes => Task.Run(() => LocalPrograms.Times(notes)),
        ["waits"] = static notes => Task.Run(() => LocalPrograms.Waits(notes)),
    };

    [Theory]
    [MemberData(nameof(Programs))]
    public async Task A_program_gives_the_results_of_real_dotnet(string name)
    {
        (var simulated, var real) = (new Transcript(_folder), new Transcript(_folder));

        Runs.Passing(_ => All[name](simulated));
        await All[name](real);

        Assert.NotEmpty(real.Lines);
        Assert.Equal(real.Lines, simulated.Lines);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
