// The contract of IDisk.LockAsync. Each test runs against the real file system and against the simulated disk with faults disabled.

using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using Xunit;
using static SimGraph.Tests.Conformance.DiskExpectations;

namespace SimGraph.Tests.Conformance;

public abstract class DiskLockConformance
{
    /// <summary>Runs the body to completion on a platform with an empty disk, and rethrows its exception.</summary>
    protected abstract void Run(Func<IPlatform, Task> body);

    private void OnDisk(Func<IDisk, Task> body) => Run(platform => body(platform.Disk));

    [Fact]
    public void A_lock_creates_its_file_which_remains_after_release() => OnDisk(async disk =>
    {
        await using (await disk.LockAsync("lock", CancellationToken.None))
        {
            Assert.Equal(["lock"], await disk.ListAsync("", CancellationToken.None));
        }

        Assert.Empty(await disk.GetAsync("lock"));
    });

    [Fact]
    public void A_second_lock_is_refused_at_once_until_the_first_is_released() => OnDisk(async disk =>
    {
        await disk.PutAsync("lock", 1);
        IAsyncDisposable first = await disk.LockAsync("lock", CancellationToken.None);
        await FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", CancellationToken.None));
        await FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", CancellationToken.None));
        await first.DisposeAsync();
        await using IAsyncDisposable second = await disk.LockAsync("lock", CancellationToken.None);
        await first.DisposeAsync();
        await FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", CancellationToken.None));
    });

    [Fact]
    public void Locks_on_different_files_are_independent() => OnDisk(async disk =>
    {
        await disk.CreateDirectoryAsync("folder", CancellationToken.None);
        await using IAsyncDisposable first = await disk.LockAsync("lock", CancellationToken.None);
        await using IAsyncDisposable second = await disk.LockAsync("folder/lock", CancellationToken.None);
    });

    [Fact]
    public void A_locked_file_cannot_be_opened_and_an_open_file_cannot_be_locked() => OnDisk(async disk =>
    {
        await using (await disk.LockAsync("lock", CancellationToken.None))
        {
            await FailsWithAsync(DiskError.InUse, async () => await disk.OpenAsync("lock", FileOpenMode.Existing));
        }

        await using (await disk.OpenAsync("lock", FileOpenMode.Existing))
        {
            await FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", CancellationToken.None));
        }

        await using IAsyncDisposable held = await disk.LockAsync("lock", CancellationToken.None);
    });

    [Fact]
    public void Locking_an_invalid_path_or_with_a_cancelled_token_fails_and_creates_nothing() => OnDisk(async disk =>
    {
        await disk.CreateDirectoryAsync("folder", CancellationToken.None);
        await FailsWithAsync(DiskError.AlreadyExists, async () => await disk.LockAsync("folder", CancellationToken.None));
        await FailsWithAsync(DiskError.NotFound, async () => await disk.LockAsync("missing/lock", CancellationToken.None));
        await FailsAsync<ArgumentException>(async () => await disk.LockAsync("../lock", CancellationToken.None));
        await FailsAsync<OperationCanceledException>(async () => await disk.LockAsync("lock", new CancellationToken(canceled: true)));
        Assert.Empty(await disk.ListAsync("", CancellationToken.None));
    });
}
