using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Containers;
using Minio;
using Minio.DataModel.Args;
using MySqlConnector;
using Testcontainers.MySql;
using Xunit;

namespace Conda.Tests;

/// <summary>Servers that run from the archives of .ci/images/build.</summary>
public sealed class ImageTests
{
    [Fact]
    public async Task MySql_keeps_a_row_over_a_restart()
    {
        await using MySqlContainer server = new MySqlBuilder("mysql:8.4").Build();
        await server.StartAsync();
        await server.ExecScriptAsync("create table notes (body text); insert into notes values ('kept by ');");
        await server.StopAsync();
        await server.StartAsync();

        await using var source = new MySqlDataSource(server.GetConnectionString());
        await using var command = source.CreateCommand("select concat(body, version()) from notes");
        Assert.Equal("kept by 8.4.2", await command.ExecuteScalarAsync());
    }

    [Fact]
    public async Task Minio_keeps_an_object_over_a_restart()
    {
        const ushort Port = 9000;
        await using IContainer server = new ContainerBuilder("minio/minio:RELEASE.2025-01-20T14-49-07Z")
            .WithCommand("server", "/data")
            .WithPortBinding(Port)
            .WithWaitStrategy(Wait.ForUnixContainer().UntilHttpRequestIsSucceeded(one => one.ForPort(Port).ForPath("/minio/health/ready")))
            .Build();
        await server.StartAsync();
        using IMinioClient client = new MinioClient()
            .WithEndpoint(server.Hostname, Port)
            .WithCredentials("minioadmin", "minioadmin")
            .Build();

        // A small object would be stored inside its metadata.
        using var written = new MemoryStream([.. Enumerable.Range(0, 300_000).Select(number => (byte)(number % 251))]);
        await client.MakeBucketAsync(new MakeBucketArgs().WithBucket("files"));
        await client.PutObjectAsync(
            new PutObjectArgs().WithBucket("files").WithObject("a/b").WithStreamData(written).WithObjectSize(written.Length));
        await server.StopAsync();
        await server.StartAsync();

        using var read = new MemoryStream();
        await client.GetObjectAsync(new GetObjectArgs().WithBucket("files").WithObject("a/b").WithCallbackStream(one => one.CopyTo(read)));
        Assert.Equal(written.ToArray(), read.ToArray());
    }
}
