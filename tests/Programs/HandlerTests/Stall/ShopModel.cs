using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.Data.Sqlite;

namespace Stall;

public sealed class ShopModel : PageModel
{
    public static object? Execute(string sql)
    {
        using var connection = new SqliteConnection("Data Source=stall.db");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteScalar();
    }

    public void OnPostAdd(int quantity) => HttpContext.Session.SetInt32("Cart", quantity);

    // Two overlapping copies both find the cart, and both order it.
    public IActionResult OnPostCheckout()
    {
        if (HttpContext.Session.GetInt32("Cart") is not { } quantity)
        {
            return Tell("The cart is empty.");
        }

        Execute($"UPDATE stock SET count = count - {quantity}");
        HttpContext.Session.Remove("Cart");
        return Tell("Thank you.");
    }

    // Its status is 200 in every case.
    public void OnPostReview(string mood)
    {
        if (mood != "Glad")
        {
            ModelState.AddModelError(nameof(mood), "Choose 'Glad'.");
        }
        else if (!TryExecute("INSERT INTO reviews VALUES ('glad')"))
        {
            ModelState.AddModelError(string.Empty, "Please try again.");
        }
    }

    // It redirects to the same page in every case, and no route gives a session this role.
    public IActionResult OnPostRestock() => HttpContext.Session.GetString("Role") == "Admin"
        ? Tell(TryExecute("UPDATE stock SET count = count + 10") ? "It is done." : "Please try again.")
        : RedirectToPage();

    // Only a message in the session tells of a failure.
    public IActionResult OnPostDonate()
    {
        HttpContext.Session.SetString("Note", TryExecute("INSERT INTO reviews VALUES ('gift')") ? "Thank you." : "Please try again.");
        return RedirectToPage();
    }

    public void OnPostRedeem(string voucher) => ModelState.AddModelError(nameof(voucher), "It is unknown.");

    private static bool TryExecute(string sql)
    {
        try
        {
            Execute(sql);
            return true;
        }
        catch (SqliteException)
        {
            return false;
        }
    }

    private RedirectToPageResult Tell(string message)
    {
        TempData["Message"] = message;
        return RedirectToPage();
    }
}
