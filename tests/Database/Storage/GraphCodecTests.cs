using System.Buffers.Binary;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed class GraphCodecTests
{
    private static readonly ElementId[] SomeIds = [new(4096), new(4097), new(8192)];

    [Fact]
    public void Every_error_round_trips_in_answers_and_outcomes_and_unknown_codes_are_refused()
    {
        GraphError[] errors = Enum.GetValues<GraphError>()[1..];
        foreach (GraphError error in errors)
        {
            Assert.Equal(new FailedAnswer(error), GraphAnswer.Decode(GraphScript.Bytes(new FailedAnswer(error).Encode)));
            Assert.Equal(error, GraphOutcome.Decode(GraphScript.Bytes(GraphOutcome.Failed(error, 0).Encode)).Error);
        }

        Assert.Throws<FormatException>(() => GraphAnswer.Decode([(byte)AnswerKind.Failed, (byte)(errors[^1] + 1)]));
    }

    [Fact]
    public void The_command_size_used_for_limits_equals_the_encoded_size() => GraphChoices.Check(tests: 500, sizeMax: 100, choices =>
    {
        GraphCommand command = GraphScript.Command(choices, SomeIds, SomeIds);
        const int HeaderBytes = 3;
        Assert.Equal(
            GraphScript.Bytes(command.Encode).Length, HeaderBytes + command.Operations.Sum(static operation => 1 + operation.BodyBytes));
    });

    [Fact]
    public void Commands_round_trip() => GraphChoices.Check(tests: 500, sizeMax: 100, choices =>
    {
        GraphCommand command = GraphScript.Command(choices, SomeIds, SomeIds);
        byte[] bytes = GraphScript.Bytes(command.Encode);
        Assert.Equal(command.Operations, GraphCommand.Decode(bytes).Operations);
        Assert.Equal(command.Operations, GraphCommand.Decode(bytes, new NameTable()).Operations);
        Assert.Equal(bytes, GraphScript.Bytes(GraphCommand.Decode(bytes).Encode));
    });

    [Fact]
    public void Queries_answers_and_outcomes_round_trip() => GraphChoices.Check(tests: 200, sizeMax: 200, choices =>
    {
        GraphState state = new();
        for (ulong index = 1; choices.AreLeft; index++)
        {
            ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
            ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
            GraphOutcome outcome = state.Apply(GraphScript.Command(choices, nodes, edges), index);
            GraphQuery query = GraphScript.Query(choices, nodes, edges);
            GraphAnswer answer = state.Ask(query);
            Assert.Equal(outcome, GraphOutcome.Decode(GraphScript.Bytes(outcome.Encode)));
            Assert.Equal(query, GraphQuery.Decode(GraphScript.Bytes(query.Encode)));
            Assert.Equal(answer, GraphAnswer.Decode(GraphScript.Bytes(answer.Encode)));
        }
    });

    [Fact]
    public void Damaged_commands_are_refused_or_decode_canonically() => GraphChoices.Check(tests: 300, sizeMax: 60, choices =>
        Damage(choices, GraphScript.Bytes(GraphScript.Command(choices, SomeIds, SomeIds).Encode), bytes =>
            GraphScript.Bytes(GraphCommand.Decode(bytes).Encode)));

    [Fact]
    public void Damaged_queries_are_refused_or_decode_canonically() => GraphChoices.Check(tests: 300, sizeMax: 60, choices =>
        Damage(choices, GraphScript.Bytes(GraphScript.Query(choices, SomeIds, SomeIds).Encode), bytes =>
            GraphScript.Bytes(GraphQuery.Decode(bytes).Encode)));

    [Fact]
    public void Damaged_answers_and_outcomes_are_refused_or_decode_canonically() => GraphChoices.Check(tests: 300, sizeMax: 200, choices =>
    {
        GraphState state = Grow(choices, out ulong index);
        ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
        ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
        GraphChoices more = new([.. Enumerable.Range(0, 40).Select(i => (i * 7919) + nodes.Length)]);
        GraphAnswer answer = state.Ask(GraphScript.Query(more, nodes, edges));
        Damage(more, GraphScript.Bytes(answer.Encode), bytes => GraphScript.Bytes(GraphAnswer.Decode(bytes).Encode));
        GraphOutcome outcome = state.Apply(GraphScript.Command(more, nodes, edges), index + 1);
        Damage(more, GraphScript.Bytes(outcome.Encode), bytes => GraphScript.Bytes(GraphOutcome.Decode(bytes).Encode));
    });

    [Fact]
    public void A_false_length_causes_no_large_allocation()
    {
        byte[] command = GraphScript.Bytes(
            new GraphCommand(new SetNodeProperty(SomeIds[0], "k", PropertyValue.FromBytes([1]))).Encode);
        BinaryPrimitives.WriteUInt32LittleEndian(command.AsSpan(command.Length - 5), GraphLimits.ValueBytesMax);
        AssertRefusedCheaply(() => GraphCommand.Decode(command));
        BinaryPrimitives.WriteUInt32LittleEndian(command.AsSpan(command.Length - 5), 0x7FFF_FFFF);
        AssertRefusedCheaply(() => GraphCommand.Decode(command));
        AssertRefusedCheaply(() => GraphCommand.Decode([1, 255, 15]));
        AssertRefusedCheaply(() => GraphAnswer.Decode([1, 3, 0, 0, 16, 0, 0]));
    }

    [Theory]
    [InlineData("no kind", 0)]
    [InlineData("a kind that does not exist", 12, 0, 0, 0, 0)]
    [InlineData("a boolean of 2", 4, 2)]
    [InlineData("a time before the minimum", 6, 255, 255, 255, 255, 255, 255, 255, 255)]
    [InlineData("a time after the maximum", 6, 255, 255, 255, 255, 255, 255, 255, 127)]
    [InlineData("text that is not UTF-8", 1, 1, 0, 0, 0, 0xC3)]
    [InlineData("text with an overlong form", 1, 2, 0, 0, 0, 0xC0, 0x80)]
    [InlineData("a surrogate in UTF-8", 1, 3, 0, 0, 0, 0xED, 0xA0, 0x80)]
    [InlineData("a vector of one and a half numbers", 7, 6, 0, 0, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("an array of half an integer", 9, 4, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("an array of half a number", 10, 4, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("an array with a boolean of 2", 11, 2, 0, 0, 0, 1, 2)]
    [InlineData("an array with a text that is too long for it", 8, 5, 0, 0, 0, 2, 0, 0, 0, 65)]
    [InlineData("an array with a text of negative length", 8, 5, 0, 0, 0, 255, 255, 255, 255, 65)]
    [InlineData("an array with half a length", 8, 2, 0, 0, 0, 0, 0)]
    [InlineData("an array with a text that is not UTF-8", 8, 5, 0, 0, 0, 1, 0, 0, 0, 0xFF)]
    public void A_value_that_is_not_canonical_is_refused(string what, params int[] value)
    {
        byte[] valid = GraphScript.Bytes(new GraphCommand(new SetNodeProperty(SomeIds[0], "k", PropertyValue.From(true))).Encode);
        byte[] front = valid[..^2];
        Assert.Equal(valid, GraphScript.Bytes(GraphCommand.Decode([.. front, 4, 1]).Encode));
        byte[] damaged = [.. front, .. value.Select(number => (byte)number)];
        Assert.True(Refuses(damaged), what);
    }

    [Theory]
    [InlineData("labels out of order", 2, 0, 1, 0, 98, 1, 0, 97, 0, 0)]
    [InlineData("a label twice", 2, 0, 1, 0, 97, 1, 0, 97, 0, 0)]
    [InlineData("an empty label", 1, 0, 0, 0, 0, 0)]
    [InlineData("a label that is not UTF-8", 1, 0, 1, 0, 255, 0, 0)]
    [InlineData("keys out of order", 0, 0, 2, 0, 1, 0, 98, 4, 0, 1, 0, 97, 4, 0)]
    [InlineData("a key twice", 0, 0, 2, 0, 1, 0, 97, 4, 0, 1, 0, 97, 4, 0)]
    [InlineData("more labels than bytes", 255, 255, 1, 0, 97, 0, 0)]
    [InlineData("more keys than bytes", 0, 0, 255, 255, 1, 0, 97, 4, 0)]
    [InlineData("trailing bytes", 0, 0, 0, 0, 0)]
    public void A_node_that_is_not_canonical_is_refused(string what, params int[] node)
    {
        byte[] front = [1, 1, 0, (byte)OperationKind.CreateNode];
        Assert.Single(GraphCommand.Decode([.. front, 1, 0, 1, 0, 97, 1, 0, 1, 0, 97, 4, 0]).Operations);
        byte[] damaged = [.. front, .. node.Select(number => (byte)number)];
        Assert.True(Refuses(damaged), what);
    }

    [Theory]
    [InlineData("another version", 2, 1, 0, 2, 0, 1, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("no operations", 1, 0, 0)]
    [InlineData("an operation that does not exist", 1, 1, 0, 99, 0, 1, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("a reference of no known kind", 1, 1, 0, 2, 2, 1, 0, 0, 0, 0, 0, 0, 0)]
    [InlineData("a reference to itself", 1, 1, 0, 2, 1, 0, 0)]
    [InlineData("a reference to a later operation", 1, 2, 0, 2, 1, 1, 0, 1, 0, 0, 0, 0)]
    [InlineData("a node reference to an operation that creates no node", 1, 2, 0, 2, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2, 1, 0, 0)]
    [InlineData("a reference to an operation that no command has", 1, 2, 0, 1, 0, 0, 0, 0, 2, 1, 0, 16)]
    public void A_command_that_is_not_valid_is_refused(string what, params int[] command) =>
        Assert.True(Refuses([.. command.Select(number => (byte)number)]), what);

    [Fact]
    public void Names_that_do_not_fit_into_the_table_still_decode_correctly()
    {
        NameTable names = new();
        for (int i = 0; i < NameTable.NamesMax + 100; i++)
        {
            CountNodes query = new($"label {i}");
            Assert.Equal(query, GraphQuery.Decode(GraphScript.Bytes(query.Encode), names));
        }

        CountNodes first = new("label 0");
        string known = ((CountNodes)GraphQuery.Decode(GraphScript.Bytes(first.Encode), names)).Label!;
        Assert.Same(known, ((CountNodes)GraphQuery.Decode(GraphScript.Bytes(first.Encode), names)).Label);
    }

    private static bool Refuses(byte[] command)
    {
        try
        {
            GraphCommand.Decode(command);
            return false;
        }
        catch (FormatException)
        {
            return true;
        }
    }

    private static GraphState Grow(GraphChoices choices, out ulong index)
    {
        GraphState state = new();
        for (index = 1; choices.AreLeft; index++)
        {
            state.Apply(
                GraphScript.Command(
                    choices, [.. state.ListNodes().Select(node => node.Id)], [.. state.ListEdges().Select(edge => edge.Id)]),
                index);
        }

        return state;
    }

    /// <summary>Damages valid bytes in many ways. Any input that the reader accepts must re-encode to exactly the same bytes.</summary>
    private static void Damage(GraphChoices choices, byte[] valid, Func<byte[], byte[]> readAndWrite)
    {
        Assert.Equal(valid, readAndWrite(valid));
        for (int length = Math.Max(0, valid.Length - 64); length < valid.Length; length++)
        {
            byte[] cut = valid[..length];
            Assert.Throws<FormatException>(() => readAndWrite(cut));
        }

        Assert.Throws<FormatException>(() => readAndWrite([.. valid, 0]));
        Random random = new(choices.Next(int.MaxValue));
        for (int i = 0; i < 30; i++)
        {
            byte[] damaged = [.. valid];
            for (int flips = random.Next(3); flips >= 0; flips--)
            {
                damaged[random.Next(damaged.Length)] = random.Next(2) == 0 ? (byte)random.Next(256) : (byte)random.Next(4);
            }

            try
            {
                Assert.Equal(damaged, readAndWrite(damaged));
            }
            catch (FormatException)
            {
                // Refusal is a valid outcome.
            }
        }
    }

    private static void AssertRefusedCheaply(Action read)
    {
        Assert.Throws<FormatException>(read);
        long before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Throws<FormatException>(read);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 64 * 1024);
    }
}
