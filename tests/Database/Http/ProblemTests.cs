using System.Text;
using SimGraph.Http;
using SimGraph.Http.Json;
using SimGraph.Http.Routing;
using SimGraph.Query;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Disk;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class ProblemTests
{
    [Fact]
    public void Each_expected_exception_has_its_status_and_code_and_a_defect_has_none()
    {
        (Exception Exception, int Status, string Code)[] expected =
        [
            (HttpProblemException.BadRequest("x"), 400, "bad-request"),
            (new OutcomeUnknownException("x"), 504, "outcome-unknown"),
            (new RequestRefusedException("x"), 422, "refused"),
            (new TimeoutException(), 503, "no-leader"),
            (new NodeNotFoundException(default, 1), 404, "no-such-node"),
            (new InvalidWeightException("x"), 422, "invalid-weight"),
            (new QueryLimitException("x"), 422, "query-limit"),
            (new ObjectDisposedException("x"), 503, "stopping"),
            (new PoolClosedException("x"), 503, "stopping"),
            (new LsmClosedException("x"), 503, "stopping"),
            (new LsmSnapshotGoneException(1, 2), 503, "state-replaced"),
            (new LsmFailedException("x"), 503, "disk-failed"),
            (new DiskException(DiskError.InputOutput, "f", "x"), 503, "disk-failed"),
        ];
        Assert.All(expected, static row =>
        {
            var problem = HttpProblemException.From(row.Exception);
            Assert.Equal((row.Status, row.Code), (problem?.Status, problem?.Code));
        });
        Assert.Null(HttpProblemException.From(new InvalidOperationException()));
    }

    [Theory]
    [InlineData("{\"a\":NaN}", "line 1, byte 6", "JSON has no such number")]
    [InlineData("{\n\"a\":NaN}", "line 2, byte 5", "JSON has no such number")]
    [InlineData("{\n\"a\":1,\n  'b':2}", "line 3, byte 3", "straight double quotes")]
    public void A_JSON_error_is_explained_on_any_line(string text, string place, string advice)
    {
        string message = Assert.Throws<FormatException>(() => JsonText.Parse(Encoding.UTF8.GetBytes(text))).Message;
        Assert.Contains(place, message, StringComparison.Ordinal);
        Assert.Contains(advice, message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/?a", "a", "")]
    [InlineData("/?a=b=c", "a", "b=c")]
    [InlineData("/?=b", "", "b")]
    public void A_parameter_name_ends_at_the_first_equals_sign(string target, string name, string value) =>
        Assert.Equal(value, DecodedTarget.Parse(target).Find(name));
}
