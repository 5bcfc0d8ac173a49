using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

/// <summary>Tests the check that a program awaits each disk change before it continues.</summary>
public sealed class ChangesAreAwaitedTests
{
    private static readonly byte[] Bytes = [1];

    public static TheoryData<string> Calls => ["write", "length", "flush"];

    [Theory]
    [MemberData(nameof(Calls))]
    public void A_call_after_an_unawaited_write_is_a_violation(string call) => AssertFound(async (disk, stopping) =>
    {
        await using IFile file = await CreateAsync(disk, "a", stopping);
        await Join.AllAsync([file.WriteAsync(0, Bytes, stopping).AsTask(), CallAsync(file, call, stopping)]);
    });

    [Fact]
    public void A_call_on_another_handle_after_an_unawaited_length_change_is_a_violation() => AssertFound(async (disk, stopping) =>
    {
        await using IFile file = await CreateAsync(disk, "a", stopping);
        await using IFile same = await disk.OpenAsync("a", FileOpenMode.Existing, stopping);
        await Join.AllAsync([file.SetLengthAsync(5, stopping).AsTask(), same.FlushAsync(stopping).AsTask()]);
    });

    [Fact]
    public void A_call_after_an_unawaited_folder_change_is_a_violation() => AssertFound(async (disk, stopping) =>
    {
        await using IFile file = await CreateAsync(disk, "a", stopping);
        await Join.AllAsync([disk.RenameAsync("a", "b", stopping).AsTask(), disk.FlushDirectoryAsync(string.Empty, stopping).AsTask()]);
    });

    [Fact]
    public void Starting_other_work_before_awaiting_a_change_is_a_violation() => AssertFound(async (platform, stopping) =>
    {
        await using IFile file = await CreateAsync(platform.Disk, "a", stopping);
        Task writing = file.WriteAsync(0, Bytes, stopping).AsTask();
        await platform.Clock.DelayAsync(TimeSpan.FromTicks(1), stopping);
        await writing;
    });

    [Theory]
    [MemberData(nameof(Calls))]
    public void Awaited_changes_concurrent_reads_and_tasks_with_separate_files_are_allowed(string call)
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
            await world.AddMachine("m", new MachineOptions { ChangesAreAwaited = true }).Boot(async (platform, stopping) =>
            {
                await using var scope = new TaskScope(platform.Tasks, "work");
                Task[] both =
                    [.. ((string[])["a", "b"])
                        .Select(name => scope.Run(name, token => UseAsync(platform.Disk, name, call, token)).Completion)];
                await Join.AllAsync(both);
            }).Exited);
        Assert.Null(result.Violation);
    }

    [Fact]
    public void The_check_is_off_unless_the_machine_enables_it() => Assert.Null(Run(isChecked: false, async (platform, stopping) =>
    {
        await using IFile file = await CreateAsync(platform.Disk, "a", stopping);
        await Join.AllAsync([file.WriteAsync(0, Bytes, stopping).AsTask(), file.FlushAsync(stopping).AsTask()]);
    }).Violation);

    private static ValueTask<IFile> CreateAsync(IDisk disk, string path, CancellationToken stopping) =>
        disk.OpenAsync(path, FileOpenMode.CreateNew, stopping);

    private static async Task UseAsync(IDisk disk, string name, string call, CancellationToken stopping)
    {
        await using IFile file = await CreateAsync(disk, name, stopping);
        await file.WriteAsync(0, Bytes, stopping);
        await CallAsync(file, call, stopping);
        byte[] first = new byte[1];
        byte[] second = new byte[1];
        await Join.AllAsync([file.ReadAsync(0, first, stopping).AsTask(), file.ReadAsync(0, second, stopping).AsTask()]);
    }

    private static Task CallAsync(IFile file, string call, CancellationToken stopping) => call switch
    {
        "write" => file.WriteAsync(7, Bytes, stopping).AsTask(),
        "length" => file.SetLengthAsync(9, stopping).AsTask(),
        _ => file.FlushAsync(stopping).AsTask(),
    };

    private static void AssertFound(Func<IDisk, CancellationToken, Task> body) =>
        AssertFound((platform, stopping) => body(platform.Disk, stopping));

    private static void AssertFound(Func<IPlatform, CancellationToken, Task> body)
    {
        RunResult result = Run(isChecked: true, body);
        Assert.Equal(ViolationClass.Safety, result.Violation?.Class);
        Assert.Equal("disk.change-not-awaited", result.Violation?.Name);
        Assert.Contains("a on m", result.Violation?.Message, StringComparison.Ordinal);
    }

    private static RunResult Run(bool isChecked, Func<IPlatform, CancellationToken, Task> body) => Worlds.Run(1, async (world, _) =>
        await world.AddMachine("m", new MachineOptions { ChangesAreAwaited = isChecked }).Boot(body).Exited);
}
