using SimGraph.Hosting.Model.Servers.PostgreSql;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

/// <summary>Prepares more statements on one connection than its decoder remembers.</summary>
public sealed class StatementLimitTests
{
    [Fact]
    public void PostgreSql() => LimitAssert.BeginsAboveMax(CheckLimits.PreparedStatements, static count =>
    {
        List<CoverageGap> gaps = [];
        var conversation = new PostgresConversation { NoteGap = gaps.Add };
        for (int number = 0; number < count; number++)
        {
            byte[] prepare = [.. PostgresFrames.Create('P', $"p{number}\0SELECT n FROM t\0\0\0"), .. PostgresFrames.Create('S', "")];
            conversation.OnAnswered(prepare, PostgresFrames.Create('Z', "I"));
        }

        return gaps;
    });

    [Fact]
    public void MySql() => LimitAssert.BeginsAboveMax(CheckLimits.PreparedStatements, static count =>
    {
        const byte Prepare = 0x16;
        List<CoverageGap> gaps = [];
        var decoder = new MySqlDecoder { NoteGap = gaps.Add };

        // A login without capabilities, user or password.
        Exchange(decoder, request: new byte[34], answer: new byte[7]);
        for (int number = 1; number <= count; number++)
        {
            // The server answers with the number of the statement, which has no columns and no parameters.
            Exchange(decoder, [Prepare, .. "DO 1"u8], [0, .. BitConverter.GetBytes(number), .. new byte[7]]);
        }

        return gaps;
    });

    private static void Exchange(MySqlDecoder decoder, byte[] request, byte[] answer)
    {
        var client = new ByteReader((byte[])[(byte)request.Length, 0, 0, 0, .. request]);
        var server = new ByteReader((byte[])[(byte)answer.Length, 0, 0, 1, .. answer]);
        decoder.Read(ref client, ref server, []);
    }
}
