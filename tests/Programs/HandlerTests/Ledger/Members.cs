using Microsoft.Data.Sqlite;

namespace Ledger;

public static class Members
{
    public static void Join(Db db)
    {
        if (db.Run("SELECT id FROM members WHERE name = 'first'") is null)
        {
            db.Run("INSERT OR IGNORE INTO members (name) VALUES ('first')");
        }
    }

    public static IResult Invite(Db db)
    {
        try
        {
            db.Run("UPDATE invitations SET remaining = remaining - 2");
            return Results.Ok();
        }
        catch (SqliteException)
        {
            return AnswerAfterFailure();
        }
    }

    // Only a trial executes this, and no test does.
    private static IResult AnswerAfterFailure()
    {
        IResult answer = Results.Ok();
        answer = Results.StatusCode(StatusCodes.Status503ServiceUnavailable); // guard
        return answer;
    }
}
