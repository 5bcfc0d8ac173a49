using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestFailureTextTests
{
    [Fact]
    public void A_message_has_only_the_frames_of_the_user()
    {
        const string Stack = """
               at Xunit.Assert.Equal[T](T expected, T actual) in /_/src/Asserts.cs:line 40
               at Microsoft.Shop.Cart.Add() in /src/Cart.cs:line 31
               at Shop.CartTests.Adds() in /src/CartTests.cs:line 9
            --- End of stack trace from previous location ---
               at System.Reflection.MethodBaseInvoker.InvokeWithNoArgs(Object obj)
            """;

        (_, string message) = TestFailureText.Of("Error", "wrong", Stack);

        Assert.Equal(
            "Error: wrong\n   at Microsoft.Shop.Cart.Add() in /src/Cart.cs:line 31\n"
                + "   at Shop.CartTests.Adds() in /src/CartTests.cs:line 9",
            message);
    }

    [Theory]
    [InlineData("at Shop.Cart.Add(Item item) in /src/Cart.cs:line 31", "Shop.Cart.Add", "Cart.cs:31")]
    [InlineData(@"at Shop.Cart.Add() in C:\Program Files (x86)\Cart.cs:line 31", "Shop.Cart.Add", "Cart.cs:31")]
    [InlineData("at Tests.adds an item() in /src/Tests.fs:line 7", "Tests.adds an item", "Tests.fs:7")]
    [InlineData("at Tests.puts it in a cart()", "Tests.puts it in a cart", null)]
    [InlineData("at Shop.Cart.AddAsync in /src/Cart.cs:line 3", "Shop.Cart.AddAsync", "Cart.cs:3")]
    [InlineData("at Shop.Cart.Add", "Shop.Cart.Add", null)]
    public void A_failure_keeps_its_frames_as_data(string printed, string method, string? place)
    {
        TestFailure failure = TestFailureText.Of("Error", "wrong", printed);

        Assert.Equal([(method, place)], failure.Frames.Select(static frame => (frame.Method, frame.Place)));
        Assert.Equal($"Error at {method}", failure.Signature);
    }

    [Fact]
    public void A_signature_survives_other_values_and_edits_but_not_another_place()
    {
        string before = TestFailureText.Of("Error", "got 1", "at Shop.Cart.<>c.<Add>b__3_0() in /a/Cart.cs:line 31").Signature;
        string after = TestFailureText.Of("Error", "got 2", "at Shop.Cart.<>c.<Add>b__12_1() in /b/Cart.cs:line 77").Signature;
        string other = TestFailureText.Of("Error", "got 1", "at Shop.Cart.<>c.<Remove>b__3_0() in /a/Cart.cs:line 31").Signature;

        Assert.Equal(before, after);
        Assert.NotEqual(before, other);
    }

    [Fact]
    public void A_hang_omits_the_waits_of_the_framework()
    {
        const string Waits = "no progress\na task waits\n   at Shop.CartTests.Adds\n   at Xunit.Sdk.TestRunner.RunAsync\n"
            + "main waits\n   at SimGraph.TestRunner.Blocking.Wait(Task task)";
        var hang = new Violation(ViolationClass.Liveness, "hosted.hang", Waits, 0, TimeSpan.Zero);

        Assert.Equal(TestVerdict.Hung, ViolationText.VerdictOf(hang));
        Assert.Equal("no progress\na task waits\n   at Shop.CartTests.Adds", ViolationText.Of(hang));
    }

    [Fact]
    public void A_report_names_other_machines_but_neither_that_of_the_test_nor_options_of_host()
    {
        Violation hang = Violation.OfProgram(ViolationClass.Liveness, "hosted.hang", "test", "hangs").With(SectionKind.Hint, "`--ignore`");
        ViolationSection[] waits = [new(SectionKind.Wait, "a task waits", "test"), new(SectionKind.Wait, "a thread waits", "db")];

        Assert.Equal(
            "The test hangs\n- a task waits\nOn db, a thread waits",
            ViolationText.Of(hang with { Sections = [.. hang.Sections, .. waits] }));
    }

    [Fact]
    public void A_dead_child_process_is_a_failure_of_the_test()
    {
        var death = new Violation(ViolationClass.Harness, UnfinishedRun.EndedWithoutResult, "Stack overflow.", 0, TimeSpan.Zero);

        Assert.Equal(TestVerdict.Failed, ViolationText.VerdictOf(death));
    }
}
